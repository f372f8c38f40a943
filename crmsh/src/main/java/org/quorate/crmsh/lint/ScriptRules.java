package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.crmsh.lint.MachineFacts.Look;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;

/** Finds missing programs and files, and checks that can never fail. */
final class ScriptRules {

    /** Parameters that name a file which must exist before the resource starts. */
    private static final Pattern FILES = Pattern
            .compile("binfile|binary|program|script|command|httpd|config|configfile|conffile|conf_file");
    /** Parameters that are a shell command; its first word may be a path. */
    private static final Pattern HOOKS = Pattern.compile(".*_hook|.*_cmd|notify|notify_.*");

    /** The parameter with the command of a script check. */
    private static final String CHECKED = "target";
    private static final int SHORTEST_HINTED = 5;

    private final MachineFacts machine;
    private final List<String> mounted;
    private final List<Problem> findings = new ArrayList<>();

    private ScriptRules(MachineFacts machine, List<String> mounted) {
        this.machine = machine;
        this.mounted = mounted;
    }

    static List<Problem> findings(Configuration configuration, MachineFacts machine) {
        // Files on a cluster-managed file system are visible only on the node that mounts it.
        var mounted = configuration.primitives().stream()
                .map(primitive -> PlainParameters.of(primitive).getOrDefault("directory", ""))
                .filter(directory -> directory.startsWith("/")).map(directory -> directory + "/").toList();
        var rules = new ScriptRules(machine, mounted);
        var templates = new HashSet<ResourceId>();
        configuration.primitives().stream()
                .filter(one -> !(configuration.resource(one.id())
                        .orElse(one) instanceof Resource.Derived derived)
                        || !derived.params().isEmpty() || templates.add(derived.template()))
                .forEach(rules::check);
        return rules.findings.stream().distinct().toList();
    }

    private void check(Primitive primitive) {
        if (primitive.agent().standard().equals("lsb")) {
            status(primitive);
        }
        boolean isCheck = PlainParameters.of(primitive).getOrDefault("kind", "").equals("script");
        primitive.params().forEach(set -> set.values().forEach((name, value) -> {
            boolean isHook = HOOKS.matcher(name).matches() || (isCheck && name.equals(CHECKED));
            if (isHook || FILES.matcher(name).matches()) {
                file(primitive, name, isHook ? value.strip().split("\\s", 2)[0] : value);
            }
        }));
    }

    private void file(Primitive primitive, String parameter, String path) {
        if (!path.startsWith("/") || mounted.stream().anyMatch(path::startsWith)) {
            return;
        }
        switch (machine.look(path)) {
            case Look.Missing(var siblings) -> findings.add(PlainParameters.problem(primitive, parameter,
                    "there is no file '" + path + "' on this node"
                            + hint(path.substring(path.lastIndexOf('/') + 1), siblings)));
            case Look.Found(var script) -> {
                if ((parameter.startsWith("monitor") || parameter.equals(CHECKED))
                        && !PlainParameters.of(primitive).containsKey("stops_keepalived")
                        && script.filter(ShellText::onlySucceeds).isPresent()) {
                    findings.add(PlainParameters.problem(primitive, parameter, "'" + path
                            + "' always exits with 0, so it never reports a failure; let it exit 1 when that "
                            + "does not work"));
                }
            }
            case Look.Unknown() -> {
                // The path could not be examined, so report nothing.
            }
        }
    }

    /** Suggests a similar file name. Short names get no hint, because they resemble too many others. */
    private static String hint(String name, List<String> siblings) {
        return name.length() < SHORTEST_HINTED ? "" : Suggestion.hint(name, siblings);
    }

    private void status(Primitive primitive) {
        var name = primitive.agent().type();
        if (machine.look("/etc/init.d/" + name) instanceof Look.Found(var script)
                && script.filter(ShellText::statusOnlySucceeds).isPresent()) {
            findings.add(new Problem("primitive " + primitive.id(), "the status of " + primitive.agent()
                    + " always exits with 0, so it seems to run everywhere and never to fail; let it exit 3 "
                    + "when it does not run, or use heartbeat:" + name + ", which reads its output"));
        }
    }
}
