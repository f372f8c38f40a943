package org.quorate.crmsh.keepalived;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agent.check.CheckSettings;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.keepalived.Tracked.Kind;
import org.quorate.crmsh.keepalived.Tracked.Sense;
import org.quorate.model.AgentName;
import org.quorate.model.Durations;
import org.quorate.model.IpAddress;
import org.quorate.model.ResourceId;

/** Creates one cloned check for each tracked object, however many routers track it. */
final class TrackingChecks {

    private static final String SOON = "1s";
    /** The monitor interval for objects that keepalived watches through kernel events. */
    private static final String EVENT_INTERVAL = "200ms";
    private static final Pattern PROCESS = Pattern
            .compile("(?:\\S*/)?(?:killall\\s+-0|pidof|pgrep\\s+-x)\\s+([\\w.@/-]+)");
    private static final Pattern PORT = Pattern
            .compile("(?:\\S*bash\\s+-c\\s+)?[\"']?\\s*<\\s*/dev/tcp/([^/\\s]+)/(\\d+)\\s*[\"']?"
                    + "|(?:\\S*/)?nc\\s+-z\\s+(\\S+)\\s+(\\d+)");

    private final List<NodeConf> machines;
    private final ImportedObjects drafts;
    private final ImportProblems findings;
    /** The checks created so far, keyed by kind, name and, for files, weight. */
    private final Map<String, ResourceId> made = new LinkedHashMap<>();
    /** The {@code bfd_instance} of each node attribute. */
    private final Map<ResourceId, Statement> neighbours = new LinkedHashMap<>();

    TrackingChecks(List<NodeConf> machines, ImportedObjects drafts, ImportProblems findings) {
        this.machines = machines;
        this.drafts = drafts;
        this.findings = findings;
    }

    /** The check for a tracked object. Its node attribute has the same name. */
    ResourceId of(Tracked tracked) {
        boolean isScore = tracked.kind() == Kind.FILE && tracked.weight() != 0;
        return made.computeIfAbsent(
                tracked.kind() + " " + tracked.name()
                        + (isScore ? " " + tracked.weight() + tracked.sense() : ""),
                _ -> make(tracked));
    }

    /** The check for a named definition. An undefined name is reported and gives an empty result. */
    Optional<ResourceId> named(Kind kind, Word name) {
        if (machines.stream().allMatch(machine -> machine.named(kind.definition(), name.text()).isEmpty())) {
            findings.refuse(name, "there is no " + kind.definition() + " '" + name + "'");
            return Optional.empty();
        }
        return Optional.of(of(new Tracked(kind, name, 0, Sense.PLAIN)));
    }

    /** Adds one BFD resource for all tracked neighbours, with the timers of the first. */
    void addNeighbours() {
        if (neighbours.isEmpty()) {
            return;
        }
        var parameters = new TreeMap<String, String>();
        neighbours.forEach((id, block) -> {
            var address = block.value("neighbor_ip").map(Word::text).orElse("");
            IpAddress.problem(address)
                    .ifPresent(why -> findings.refuse(block.keyword(), "neighbor_ip: " + why));
            parameters.merge("neighbors", id + "=" + address, (some, more) -> some + " " + more);
            Stream.of("min_rx", "min_tx", "multiplier").filter(block::has).forEach(name -> parameters
                    .putIfAbsent(name, Integer.toString(findings.whole(block, name, 10, 1, 60_000))));
        });
        drafts.cloned(drafts.primitive(drafts.id("bfd"), AgentName.ocf("quorate", "Bfd"), parameters, "500ms")
                .id());
    }

    private ResourceId make(Tracked tracked) {
        if (tracked.kind() == Kind.BFD) {
            var attribute = drafts.id(tracked.name().text());
            neighbours.put(attribute, definition(tracked));
            return attribute;
        }
        var parameters = new TreeMap<String, String>();
        var interval = EVENT_INTERVAL;
        var name = tracked.name().text();
        if (tracked.kind() == Kind.INTERFACE) {
            parameters.putAll(Map.of("kind", "interface", "target", name));
        } else {
            var definition = definition(tracked);
            switch (tracked.kind()) {
                case SCRIPT -> {
                    interval = atLeast(definition, findings.seconds(definition, "interval", SOON));
                    script(definition, interval, parameters);
                }
                case PROCESS -> process(definition, parameters);
                case FILE -> file(definition, tracked, parameters);
                case INTERFACE, BFD -> throw new IllegalStateException("was made above");
            }
        }
        var id = drafts.id(tracked.kind() == Kind.INTERFACE ? "link-" + name : name);
        drafts.primitive(id, CheckSettings.AGENT, parameters, interval);
        drafts.cloned(id);
        return id;
    }

    /** The definition from the first node that has one. Differences on other nodes are reported. */
    private Statement definition(Tracked tracked) {
        var found = machines.stream()
                .flatMap(
                        machine -> machine.named(tracked.kind().definition(), tracked.name().text()).stream())
                .toList();
        found.stream().filter(other -> !meaning(other).equals(meaning(found.getFirst()))).findFirst()
                .ifPresent(other -> findings.leaveOut(other.keyword(), "'" + tracked.name()
                        + "' is not the same on all nodes; that of " + found.getFirst().keyword().file()
                        + " is used for all"));
        return found.getFirst();
    }

    private static List<String> meaning(Statement statement) {
        return statement.block().stream().map(line -> line.words().toString()).sorted().toList();
    }

    private String atLeast(Statement definition, String interval) {
        boolean isShort = Durations.parse(interval).filter(given -> given.toMillis() < 100).isPresent();
        if (isShort) {
            findings.leaveOut(definition.last("interval").orElseThrow().keyword(),
                    "every " + interval + " is too short; the check runs every 100ms");
        }
        return isShort ? "100ms" : interval;
    }

    /** A script that only tests a process or port becomes a built-in check. */
    private void script(Statement definition, String interval, Map<String, String> parameters) {
        var command = definition.last("script").map(Statement::text).orElse("").strip();
        if (command.isEmpty()) {
            findings.refuse(definition.keyword(), "'" + definition.argument(0).orElse(definition.keyword())
                    + "' has no script");
        }
        var process = PROCESS.matcher(command);
        var port = PORT.matcher(command);
        if (process.matches()) {
            parameters.putAll(Map.of("kind", "process", "target", process.group(1)));
        } else if (port.matches()) {
            parameters.putAll(Map.of("kind", "tcp", "target", port.group(1) == null
                    ? port.group(3) + ":" + port.group(4)
                    : port.group(1) + ":" + port.group(2)));
        } else {
            parameters.putAll(Map.of("kind", "script", "target", command));
            user(definition).ifPresent(user -> parameters.put("user", user));
        }
        var timeout = findings.seconds(definition, "timeout", interval);
        if (!timeout.equals(SOON)) {
            parameters.put("timeout", timeout);
        }
        for (var name : List.of("rise", "fall")) {
            int number = findings.whole(definition, name, 1, 1, 1000);
            if (number != 1) {
                parameters.put(name, Integer.toString(number));
            }
        }
    }

    private Optional<String> user(Statement definition) {
        var own = definition.last("user");
        return (own.isPresent() ? own : machines.getFirst().global("script_user"))
                .flatMap(line -> line.argument(0)).map(Word::text).filter(user -> !user.equals("root"));
    }

    private void process(Statement definition, Map<String, String> parameters) {
        var command = definition.last("process").map(Statement::arguments).orElse(List.of());
        if (command.isEmpty()) {
            findings.refuse(definition.keyword(), "'" + definition.argument(0).orElse(definition.keyword())
                    + "' names no process");
            return;
        }
        if (command.size() > 1) {
            findings.leaveOut(command.get(1),
                    "the arguments of the process are left out: every process that runs "
                            + command.getFirst()
                            + " counts; use kind=script with pgrep -f to tell them apart");
        }
        parameters.putAll(Map.of("kind", "process", "target", command.getFirst().text()));
        int least = findings.whole(definition, "quorum", 1, 1, 100_000);
        if (least != 1) {
            parameters.put("least", Integer.toString(least));
        }
        definition.last("quorum_max").ifPresent(line -> findings.leaveOut(line.keyword(),
                "'quorum_max' is left out: a check supports only a minimum; use kind=script"));
    }

    private void file(Statement definition, Tracked tracked, Map<String, String> parameters) {
        var path = definition.value("file").map(Word::text).orElse("");
        if (path.isEmpty()) {
            findings.refuse(definition.keyword(), "'" + tracked.name() + "' names no file");
        }
        parameters.putAll(Map.of("kind", "file", "target", path));
        if (tracked.weight() != 0) {
            parameters.put("weight", Integer
                    .toString(tracked.sense() == Sense.REVERSE ? -tracked.weight() : tracked.weight()));
        }
        definition.last("init_file").ifPresent(line -> findings.leaveOut(line.keyword(),
                "'init_file' is left out: a file that is not there counts as 0"));
    }
}
