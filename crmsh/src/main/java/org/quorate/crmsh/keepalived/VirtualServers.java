package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.text.IpAddress;

/**
 * Turns each {@code virtual_server} into a clone. As with keepalived, it runs on every node, and clients
 * reach the one with the address. Each node has the real servers and checks of its own file.
 */
final class VirtualServers {

    private static final AgentName AGENT = AgentName.ocf("quorate", "VirtualServer");
    private static final int PORTS = 65_535;
    private static final int LONGEST_PERSISTENCE = 2_678_400;
    /** Keepalived's default when the keyword has no value, in seconds. */
    private static final String DEFAULT_PERSISTENCE = "360";
    private static final String INTERVAL = "5s";
    /** What the agent advises. The start waits for the first checks of the real servers. */
    private static final String START_TIMEOUT = "60s";
    /** Above all that keeps an address on a node, because there it would reach no server. */
    private static final Score WITH_BALANCER = new Score(50_000);

    /** The supported keywords. Others are reported. */
    private static final Set<String> READ = Set.of("delay_loop", "lb_algo", "lvs_sched", "lb_kind",
            "lvs_method", "persistence_timeout", "protocol", "real_server", "sorry_server", "quorum",
            "weight", "inhibit_on_failure", "alpha", "omega", "hysteresis", "quorum_up", "quorum_down",
            "nat_mask",
            "persistence_granularity", "uthreshold", "lthreshold");

    private final ImportedObjects drafts;
    private final ImportProblems findings;
    private final TrackingChecks checks;

    VirtualServers(ImportedObjects drafts, ImportProblems findings, TrackingChecks checks) {
        this.checks = checks;
        this.drafts = drafts;
        this.findings = findings;
    }

    /** @param holders the resource that has each address */
    void take(List<NodeConf> machines, Map<String, ResourceId> holders) {
        var byService = new LinkedHashMap<String, SequencedMap<NodeName, Statement>>();
        var daemons = new LinkedHashMap<NodeName, Statement>();
        for (var machine : machines) {
            machine.all("virtual_server").forEach(block -> byService.computeIfAbsent(
                    block.text() + " "
                            + word(block, "protocol", "protocol").orElse("TCP").toUpperCase(Locale.ROOT),
                    _ -> new LinkedHashMap<>()).putIfAbsent(machine.node(), block));
            Stream.concat(machine.global("lvs_sync_daemon").stream(),
                    machine.all("vrrp_instance")
                            .flatMap(instance -> instance.all("lvs_sync_daemon_interface")))
                    .findFirst().ifPresent(line -> daemons.put(machine.node(), line));
        }
        byService.values().forEach(blocks -> take(blocks, holders));
        if (!byService.isEmpty() || !daemons.isEmpty()) {
            findings.note(
                    "unlike keepalived, the cluster needs the package ipvsadm on each node that balances");
        }
        if (!daemons.isEmpty()) {
            drafts.cloned(drafts.primitive(drafts.id("connections"), AgentName.ocf("quorate", "IpvsSync"),
                    PerNode.of(daemons, (_, line) -> synchronization(line)), INTERVAL), daemons.keySet());
        }
    }

    /** {@code lvs_sync_daemon INTERFACE [INSTANCE] [id NUMBER]}. */
    private static Map<String, String> synchronization(Statement line) {
        var parameters = new TreeMap<>(Map.of("nic", line.argument(0).map(Word::text).orElse("")));
        line.after("id").ifPresent(number -> parameters.put("syncid", number.text()));
        return parameters;
    }

    private void take(SequencedMap<NodeName, Statement> blocks, Map<String, ResourceId> holders) {
        var alike = new LinkedHashMap<List<Object>, List<NodeName>>();
        blocks.forEach((node, block) -> alike.computeIfAbsent(withoutPositions(block), _ -> new ArrayList<>())
                .add(node));
        var onNodes = new LinkedHashMap<NodeName, Map<String, String>>();
        alike.values()
                .forEach(nodes -> parameters(Objects.requireNonNull(blocks.get(nodes.getFirst())), nodes)
                        .ifPresent(parameters -> nodes.forEach(node -> onNodes.put(node, parameters))));
        if (onNodes.isEmpty()) {
            return;
        }
        var first = onNodes.firstEntry().getValue();
        var id = drafts.id("balancer-" + first.getOrDefault("ip", "fwmark") + "-"
                + first.getOrDefault("port", first.getOrDefault("fwmark", "")));
        var operations = new ArrayList<>(ImportedObjects.monitor(INTERVAL));
        operations
                .add(ImportedObjects.operation("start", Map.of("interval", "0s", "timeout", START_TIMEOUT)));
        drafts.add(new Resource.Primitive(id, AGENT, new PerNode(onNodes).sets(), List.of(), operations));
        var clone = drafts.cloned(id, onNodes.keySet());
        Stream.ofNullable(holders.get(first.getOrDefault("ip", ""))).forEach(holder -> tie(holder, clone));
    }

    private void tie(ResourceId holder, ResourceId balancers) {
        drafts.add(new Constraint.Colocation(drafts.id(holder + "-with-" + balancers), WITH_BALANCER,
                new ResourceRole(holder, Role.STARTED), new ResourceRole(balancers, Role.STARTED)));
        drafts.add(new Constraint.Order(drafts.id(holder + "-after-" + balancers), Constraint.Kind.OPTIONAL,
                new ResourceAction(balancers, OrderedAction.START),
                new ResourceAction(holder, OrderedAction.START),
                Constraint.Symmetry.SYMMETRICAL));
    }

    /** The words of a block without their positions, for comparison. */
    private static List<Object> withoutPositions(Statement statement) {
        var all = new ArrayList<Object>(statement.words().stream().map(Word::text).toList());
        statement.block().forEach(line -> all.add(withoutPositions(line)));
        return all;
    }

    private Optional<Map<String, String>> parameters(Statement block, List<NodeName> nodes) {
        var parameters = new TreeMap<String, String>();
        if (!service(block, parameters)) {
            return Optional.empty();
        }
        parameters.put("scheduler", word(block, "lb_algo", "lvs_sched").orElse("wlc"));
        parameters.put("method", word(block, "lb_kind", "lvs_method").orElse("nat").toLowerCase(Locale.ROOT));
        word(block, "protocol", "protocol").map(text -> text.toLowerCase(Locale.ROOT))
                .filter(text -> !text.equals("tcp")).ifPresent(text -> parameters.put("protocol", text));
        if (block.has("persistence_timeout")) {
            parameters.put("persistence", word(block, "persistence_timeout", "persistence_timeout").isEmpty()
                    ? DEFAULT_PERSISTENCE
                    : number(block, "persistence_timeout", LONGEST_PERSISTENCE));
        }
        if (block.has("delay_loop")) {
            parameters.put("check_interval", number(block, "delay_loop", 3600));
        }
        word(block, "nat_mask", "persistence_granularity").filter(_ -> block.has("persistence_timeout"))
                .ifPresent(mask -> parameters.put("persistence_mask", mask));
        quorum(block, parameters);
        block.last("sorry_server").flatMap(line -> place(line, line.arguments()))
                .ifPresent(server -> parameters.put("sorry_server", server));
        var servers = block.all("real_server").toList();
        if (servers.isEmpty()) {
            findings.refuse(block.keyword(), "the virtual_server has no real_server");
            return Optional.empty();
        }
        var marked = parameters.containsKey("fwmark") ? Marked.YES : Marked.NO;
        parameters.put("servers",
                String.join(" ", servers.stream().flatMap(one -> server(one, marked).stream())
                        .toList()));
        if (servers.stream().anyMatch(one -> one.has("inhibit_on_failure"))) {
            parameters.put("when_failed", "inhibit");
        }
        new BalancerChecks(findings).of(block).ifPresentOrElse(parameters::putAll,
                () -> parameters.putAll(Map.of(
                        "check", "none",
                        "attributes", ofEach(servers, marked,
                                server -> new ServerChecks(drafts, findings, checks,
                                        new ServerChecks.Balanced(block, nodes), server)
                                        .attributes()))));
        parameters.put("thresholds", ofEach(servers, marked, this::thresholds));
        parameters.values().removeIf(String::isEmpty);
        reportUnsupported(block, new LinkedHashSet<>());
        return Optional.of(parameters);
    }

    private void quorum(Statement block, Map<String, String> parameters) {
        if (block.has("quorum")) {
            parameters.put("quorum", number(block, "quorum", 1_000_000));
        }
        if (block.has("hysteresis")) {
            parameters.put("hysteresis",
                    Integer.toString(findings.whole(block, "hysteresis", 0, 0, 1_000_000)));
        }
        for (var keyword : List.of("quorum_up", "quorum_down")) {
            block.value(keyword).ifPresent(command -> parameters.put(keyword, command.text()));
        }
        block.last("omega").ifPresent(_ -> parameters.put("omega", "true"));
    }

    private List<String> thresholds(Statement server) {
        return Stream.of("uthreshold", "lthreshold").takeWhile(server::has)
                .map(keyword -> Integer.toString(findings.whole(server, keyword, 0, 0, 100_000_000)))
                .toList();
    }

    /** {@code SERVER=VALUE,VALUE} for each server that has values. */
    private String ofEach(List<Statement> servers, Marked marked, Function<Statement, List<String>> values) {
        return servers.stream().flatMap(one -> name(one, marked)
                .map(name -> name + "=" + String.join(",", values.apply(one))).stream())
                .filter(pair -> !pair.endsWith("=")).collect(Collectors.joining(" "));
    }

    private boolean service(Statement block, Map<String, String> parameters) {
        var kind = block.argument(0).map(Word::text).orElse("");
        if (kind.equals("group")) {
            findings.leaveOut(block.keyword(),
                    "a virtual_server of a group is left out; write one for each of "
                            + "its addresses");
            return false;
        }
        if (kind.equals("fwmark")) {
            parameters.put("fwmark", block.argument(1).map(Word::text).orElse(""));
            return true;
        }
        var place = place(block, block.arguments());
        place.ifPresent(_ -> {
            parameters.put("ip", kind);
            parameters.put("port", block.argument(1).map(Word::text).orElse(""));
        });
        return place.isPresent();
    }

    /** Formats {@code ADDRESS PORT} for the agent. Invalid input is reported and gives an empty result. */
    private Optional<String> place(Statement line, List<Word> words) {
        var address = words.isEmpty() ? "" : words.getFirst().text();
        var port = words.size() < 2 ? "" : words.get(1).text();
        var wrong = IpAddress.problem(address);
        if (wrong.isPresent()) {
            findings.refuse(line.keyword(), wrong.get());
            return Optional.empty();
        }
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > PORTS) {
            findings.refuse(line.keyword(),
                    "'" + port + "' is not a port: " + line.keyword() + " ADDRESS PORT");
            return Optional.empty();
        }
        return Optional.of((address.contains(":") ? "[" + address + "]" : address) + ":" + port);
    }

    /** Whether a firewall mark selects the traffic. If so, servers need no port. */
    private enum Marked {
        YES, NO
    }

    private Optional<String> server(Statement block, Marked fwmark) {
        int weight = findings.whole(block, "weight", 1, 0, PORTS);
        return name(block, fwmark).map(place -> weight == 1 ? place : place + "=" + weight);
    }

    private Optional<String> name(Statement block, Marked fwmark) {
        boolean isAlone = fwmark == Marked.YES && block.arguments().size() == 1
                && IpAddress.parse(block.arguments().getFirst().text()).isPresent();
        return isAlone
                ? block.argument(0).map(Word::text).map(ip -> ip.contains(":") ? "[" + ip + "]" : ip)
                : place(block, block.arguments());
    }

    private String number(Statement block, String keyword, int most) {
        return Integer.toString(findings.whole(block, keyword, 1, 1, most));
    }

    private static Optional<String> word(Statement block, String keyword, String newer) {
        return block.last(newer).or(() -> block.last(keyword)).flatMap(line -> line.argument(0))
                .map(Word::text);
    }

    /** Reports each unsupported keyword once. */
    private void reportUnsupported(Statement block, Set<String> told) {
        for (var line : block.block()) {
            var keyword = line.keyword().text();
            if (READ.contains(keyword) || ServerChecks.KINDS.contains(keyword)
                    || ServerChecks.READ.contains(keyword)) {
                reportUnsupported(line, told);
            } else if (told.add(keyword)) {
                findings.leaveOut(line.keyword(), "'" + keyword + "' is left out: " + AGENT
                        + " does not support it");
            }
        }
    }
}
