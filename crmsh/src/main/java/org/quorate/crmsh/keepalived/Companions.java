package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;

/** Creates the resources that follow the addresses in a group: routes, rules and mail. */
record Companions(List<NodeConf> machines, ImportedObjects drafts, ImportProblems findings) {

    private static final AgentName ROUTE = AgentName.ocf("quorate", "IProute");
    private static final AgentName RULE = AgentName.ocf("quorate", "IPrule");
    private static final AgentName MAIL = AgentName.ocf("heartbeat", "MailTo");
    private static final String MONITOR_INTERVAL = "10s";
    /** The monitor puts a lost route back. */
    private static final String ROUTE_INTERVAL = "2s";
    /** keepalived's words that ip-route(8) has otherwise, or not at all. */
    private static final Map<String, String> ROUTE_WORDS = Map.of("gw", "via", "default6", "::/0", "no_track",
            "",
            "add", "", "append", "", "prepend", "");

    List<ResourceId> routing(Unit unit) {
        var made = new ArrayList<ResourceId>();
        for (var router : unit.routers()) {
            for (var row : unit.<Word>linedUp(router,
                    instance -> instance.entries("virtual_routes").flatMap(line -> route(line).stream())
                            .toList(),
                    route -> route, findings)) {
                var name = "route-" + row.firstEntry().getValue().text().split(" ", 2)[0];
                made.add(drafts.primitive(drafts.id(name), ROUTE,
                        PerNode.of(row, (_, route) -> Map.of("route", route.text())),
                        ROUTE_INTERVAL));
            }
            for (var row : unit.<Word>linedUp(router, instance -> instance.entries("virtual_rules")
                    .map(line -> line.keyword()
                            .with((line.keyword() + " " + line.text()).replace(" no_track", "")))
                    .toList(),
                    rule -> rule, findings)) {
                made.add(drafts.primitive(drafts.id(router.name() + "-rule"), RULE,
                        PerNode.of(row, (_, rule) -> Map.of("rule", rule.text())), MONITOR_INTERVAL));
            }
        }
        return made;
    }

    /** The route as ip-route(8) takes it, with the destination first. */
    private Optional<Word> route(Statement line) {
        var words = new ArrayList<>(
                line.words().stream().map(word -> ROUTE_WORDS.getOrDefault(word.text(), word.text()))
                        .filter(word -> !word.isEmpty()).toList());
        if (words.isEmpty() || words.contains("or")) {
            findings.leaveOut(line.keyword(),
                    "this route is left out; write each gateway as: nexthop via ADDRESS");
            return Optional.empty();
        }
        int destination = words.contains("to")
                ? words.indexOf("to") + 1
                : words.getFirst().equals("src") ? 2 : 0;
        if (destination > 0 && destination < words.size()) {
            words.addFirst(words.remove(destination));
            words.remove("to");
        }
        return Optional.of(line.keyword().with(String.join(" ", words)));
    }

    private static Stream<Statement> blocks(Unit unit) {
        return Stream.concat(unit.groups().values().stream(),
                unit.routers().stream().flatMap(router -> router.onNodes().values().stream()));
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

    Optional<ResourceId> mail(Unit unit) {
        var recipients = new LinkedHashSet<String>();
        machines.stream().flatMap(machine -> machine.global("notification_email").stream())
                .flatMap(list -> list.block().stream())
                .forEach(line -> recipients.add(line.keyword().text()));
        if (recipients.isEmpty() || !isMailed(unit)) {
            return Optional.empty();
        }
        return Optional.of(drafts.primitive(drafts.id(unit.name() + "-mail"), MAIL,
                PerNode.of(unit.nodes(),
                        (_, _) -> Map.of("email", String.join(" ", recipients), "subject", unit.name())),
                MONITOR_INTERVAL));
    }
}
