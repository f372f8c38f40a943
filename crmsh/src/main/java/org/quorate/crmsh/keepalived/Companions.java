package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;

/** Creates the resources that follow the addresses in a group: routes, notify scripts and mail. */
final class Companions {

    private static final AgentName ROUTE = AgentName.ocf("heartbeat", "Route");
    private static final AgentName MAIL = AgentName.ocf("heartbeat", "MailTo");
    private static final AgentName NOTIFY = AgentName.ocf("quorate", "Notify");
    private static final List<String> CALLS = List.of("notify_master", "notify_backup", "notify_fault",
            "notify_stop", "notify_deleted", "notify");
    private static final AgentName RULE = AgentName.ocf("quorate", "IPrule");
    private static final String MONITOR_INTERVAL = "10s";
    /** Maps route keywords to the agent's parameters. */
    private static final Map<String, String> ROUTE_WORDS = Map.of("via", "gateway", "gw", "gateway", "dev",
            "device",
            "src", "source", "table", "table", "to", "destination");

    private final List<NodeConf> machines;
    private final ImportedObjects drafts;
    private final ImportProblems findings;

    Companions(List<NodeConf> machines, ImportedObjects drafts, ImportProblems findings) {
        this.machines = machines;
        this.drafts = drafts;
        this.findings = findings;
    }

    boolean existFor(Unit unit) {
        return blocks(unit).anyMatch(
                block -> block.has("virtual_routes") || block.has("virtual_rules")
                        || CALLS.stream().anyMatch(block::has))
                || isMailed(unit) || fifo().isPresent();
    }

    private Optional<Word> fifo() {
        var first = machines.getFirst();
        return first.global("vrrp_notify_fifo").or(() -> first.global("notify_fifo"))
                .flatMap(line -> line.argument(0));
    }

    private static Stream<Statement> blocks(Unit unit) {
        return Stream.concat(unit.groups().values().stream(),
                unit.routers().stream().flatMap(router -> router.onNodes().values().stream()));
    }

    /** @param faults the checks whose failure puts a node in FAULT */
    List<ResourceId> of(Unit unit, List<ResourceId> faults) {
        var made = new ArrayList<ResourceId>();
        for (var router : unit.routers()) {
            router.first().all("virtual_routes").flatMap(list -> list.block().stream())
                    .forEach(line -> route(line).ifPresent(made::add));
            router.first().all("virtual_rules").flatMap(list -> list.block().stream())
                    .forEach(line -> made.add(drafts.primitive(drafts.id(router.name() + "-rule"), RULE,
                            Map.of("rule", line.keyword() + " " + line.text()), MONITOR_INTERVAL).id()));
            calls(new NotifySource("INSTANCE", router.name(), router.onNodes()), unit, faults)
                    .ifPresent(made::add);
        }
        calls(new NotifySource("GROUP", unit.name(), unit.groups()), unit, faults).ifPresent(made::add);
        if (isMailed(unit)) {
            mail(unit).ifPresent(made::add);
        }
        return made;
    }

    private Optional<ResourceId> route(Statement line) {
        var parameters = new TreeMap<String, String>();
        var words = line.words();
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            var known = ROUTE_WORDS.get(word.text());
            if (known != null && i + 1 < words.size()) {
                i++;
                parameters.put(known, words.get(i).text());
            } else if (i == 0) {
                parameters.put("destination", word.text());
            } else {
                findings.leaveOut(word,
                        "a route with '" + word + "' is left out: ocf:heartbeat:Route knows via, dev,"
                                + " src and table only; call ip route in a script of ocf:quorate:Notify");
                return Optional.empty();
            }
        }
        return Optional
                .of(drafts.primitive(drafts.id("route-" + parameters.get("destination")), ROUTE, parameters,
                        MONITOR_INTERVAL).id());
    }

    /** An instance or sync group with notify scripts. */
    private record NotifySource(String kind, String name, SequencedMap<NodeName, Statement> blocks) {}

    private Optional<ResourceId> calls(NotifySource called, Unit unit, List<ResourceId> faults) {
        var parameters = new TreeMap<String, String>();
        for (var keyword : CALLS) {
            var lines = called.blocks().values().stream().flatMap(block -> block.last(keyword).stream())
                    .toList();
            lines.stream().findFirst().flatMap(line -> line.argument(0)).ifPresent(command -> {
                parameters.put(keyword, command.text());
                lines.stream().filter(
                        other -> !other.argument(0).map(Word::text).equals(Optional.of(command.text())))
                        .findFirst().ifPresent(other -> findings.leaveOut(other.keyword(), "'" + keyword
                                + "' differs from the one in " + command.file()
                                + ", which is used for all nodes"));
            });
            lines.stream().flatMap(line -> line.argument(1).stream()).findFirst().or(() -> machines.getFirst()
                    .global("script_user").flatMap(line -> line.argument(0))).map(Word::text)
                    .filter(user -> !user.equals("root") && !lines.isEmpty())
                    .ifPresent(user -> parameters.put("user", user));
        }
        fifo().filter(_ -> !called.blocks().isEmpty()).ifPresent(path -> parameters.put("fifo", path.text()));
        if (parameters.isEmpty()) {
            return Optional.empty();
        }
        if (!faults.isEmpty()) {
            parameters.put("faults", faults.stream().map(ResourceId::value).collect(Collectors.joining(" ")));
        }
        parameters.put("name", called.name());
        parameters.put("kind", called.kind());
        if (parameters.containsKey("notify") || parameters.containsKey("fifo")) {
            parameters.put("priorities", unit.nodes().entrySet().stream()
                    .map(node -> node.getKey() + "="
                            + findings.whole(node.getValue(), "priority", 100, 1, 255))
                    .collect(Collectors.joining(" ")));
        }
        return Optional
                .of(drafts
                        .primitive(drafts.id(called.name() + "-notify"), NOTIFY, parameters, MONITOR_INTERVAL)
                        .id());
    }

    private boolean isMailed(Unit unit) {
        var own = blocks(unit).flatMap(block -> block.last("smtp_alert").stream()).findFirst();
        return (own.isPresent()
                ? own
                : machines.stream().flatMap(machine -> Stream.of("smtp_alert_vrrp", "smtp_alert")
                        .flatMap(keyword -> machine.global(keyword).stream())).findFirst())
                .filter(line -> line.argument(0).map(Word::text)
                        .filter(value -> List.of("off", "no", "false").contains(value)).isEmpty())
                .isPresent();
    }

    private Optional<ResourceId> mail(Unit unit) {
        var recipients = new LinkedHashMap<String, Word>();
        machines.stream().flatMap(machine -> machine.global("notification_email").stream())
                .flatMap(list -> list.block().stream())
                .forEach(line -> recipients.putIfAbsent(line.keyword().text(), line.keyword()));
        if (recipients.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(drafts.primitive(drafts.id(unit.name() + "-mail"), MAIL,
                Map.of("email", String.join(" ", recipients.keySet()), "subject", unit.name()),
                MONITOR_INTERVAL).id());
    }
}
