package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.SavedFile;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.heartbeat.Haresources;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.keepalived.Keepalived;
import org.quorate.crmsh.keepalived.NodeConfs;
import org.quorate.crmsh.keepalived.RouterIds;
import org.quorate.crmsh.lint.Lint;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.language.CrmLanguage;
import org.quorate.language.ProblemLocator;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.validation.Validation;

/** {@code crm lint}: finds mistakes in the current configuration or in a file. */
public final class LintCommand {

    static final MachineFacts MACHINE = new ThisMachine();

    private static final Pattern KEEPALIVED = Pattern
            .compile("(?m)^\\s*(global_defs|vrrp_instance|vrrp_script|virtual_server)\\b[^\\n]*");
    private static final Pattern HARESOURCES = Pattern.compile("(^|/)haresources[^/]*$");

    private final Session session;

    public LintCommand(Session session) {
        this.session = session;
    }

    /** Prints one line per finding on standard output. The exit code is 1 if there are any. */
    public void run(Arguments arguments) {
        var findings = arguments.size() == 0
                ? Lint.findings(Workspace.read(session).configuration(), MACHINE)
                : ofFile(arguments.text(0));
        if (arguments.wantsJson()) {
            session.say("problems", Json.mapped(findings));
        } else {
            findings.forEach(finding -> session.say(finding.toString()));
        }
        if (!findings.isEmpty()) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }

    private List<Problem> ofFile(String file) {
        var saved = NamedFiles.readFile(file);
        if (saved.kind() == SavedFile.Kind.XML) {
            return of(ConfigurationFiles.xml(file, saved).configuration());
        }
        if (saved.kind() == SavedFile.Kind.JSON) {
            return of(json(file, saved));
        }
        if (KEEPALIVED.matcher(saved.text()).find()) {
            return ofKeepalived(new SavedText(file, saved.text()));
        }
        if (HARESOURCES.matcher(file).find()) {
            var source = new SavedText(file, saved.text());
            return ofOther(
                    Haresources.read(source, new SavedText("ha.cf", ""), session.localAgents(), MACHINE),
                    source);
        }
        var parsed = CrmLanguage.parse(saved.text(), session.agents());
        var places = ProblemLocator.of(saved.text());
        var findings = new ArrayList<>(parsed.problems());
        of(parsed.configuration()).forEach(finding -> findings.add(places.locate(finding)));
        return ProblemLocator.inOrder(findings);
    }

    private static List<Problem> ofKeepalived(SavedText source) {
        var read = NodeConfs.read(new LinkedHashMap<>(Map.of(new NodeName("this"), source)),
                KeepalivedCommand::matching);
        var findings = new ArrayList<>(RouterIds.findings(read));
        findings.addAll(ofOther(Keepalived.read(read, MACHINE), source));
        return findings;
    }

    /** Finds mistakes in another cluster manager's file. A line without an equivalent is not a mistake. */
    private static List<Problem> ofOther(Imported imported, SavedText source) {
        var findings = new ArrayList<>(imported.problems());
        Lint.findings(imported.configuration(), MACHINE)
                .forEach(finding -> findings.add(SavedText.locate(finding, List.of(source))));
        return findings;
    }

    /** Reads a JSON file: either a reply of {@code /v1/cib} or just its configuration object. */
    private static Configuration json(String file, SavedFile saved) {
        try {
            var root = JsonAt.root(Json.read(saved.bytes()));
            return ConfigurationJson
                    .configuration(root.has("configuration") ? root.field("configuration") : root);
        } catch (CodecException e) {
            throw Refusal.because(file + ": " + (e.where().isEmpty() ? "" : e.where() + ": ") + e.what());
        }
    }

    private static List<Problem> of(Configuration configuration) {
        var findings = new ArrayList<>(Validation.problems(configuration));
        findings.addAll(Lint.findings(configuration, MACHINE));
        return findings;
    }
}
