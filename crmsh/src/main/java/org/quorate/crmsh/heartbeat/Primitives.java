package org.quorate.crmsh.heartbeat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.crmsh.imported.AddressAgent;
import org.quorate.crmsh.imported.FreeIds;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.language.AgentKnowledge;
import org.quorate.model.AgentName;
import org.quorate.model.Fall;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.text.IpAddress;

/** Turns each haresources entry into a primitive. Unlike Heartbeat, it adds a monitor. */
final class Primitives {

    /** Heartbeat waited for its scripts without limit. */
    private static final String SCRIPT_TIMEOUT = "2min";
    /** Heartbeat never asked a script again, so one wrong answer must not restart a working service. */
    private static final String SCRIPT_FALL = "3";

    private final AgentKnowledge agents;
    private final MachineFacts machine;
    private final FreeIds ids = new FreeIds();
    private final List<Problem> leftOut = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    Primitives(AgentKnowledge agents, MachineFacts machine) {
        this.machine = machine;
        this.agents = agents;
    }

    List<Problem> leftOut() {
        return leftOut;
    }

    List<Problem> problems() {
        return problems;
    }

    /** Returns an unused id. */
    ResourceId freeId(String wanted) {
        return ids.like(wanted);
    }

    /** Creates the primitive. A skipped or invalid entry is reported and gives an empty result. */
    Optional<Primitive> make(ResourceItem item) {
        if (item.isAddress()) {
            return address(item);
        }
        var needless = ScriptAgents.needless(item);
        if (needless.isPresent()) {
            leftOut.add(item.word().problem("'" + item.word().text() + "' is left out: " + needless.get()));
            return Optional.empty();
        }
        var known = ScriptAgents.find(item);
        return known.isPresent() ? ofAgent(item, known.get()) : script(item);
    }

    private Optional<Primitive> address(ResourceItem item) {
        var said = item.arguments().isEmpty() ? "" : item.arguments().getFirst();
        var read = AddressText.read(said);
        read.problems().forEach(message -> problems.add(item.word().problem(message)));
        if (!read.problems().isEmpty()) {
            return Optional.empty();
        }
        var values = read.parameters();
        return Optional.of(new Primitive(freeId("ip-" + values.get("ip")), AddressAgent.of(values),
                List.of(NvSet.of(values)),
                List.of(), List.of(operation("monitor", Map.of("interval", "10s", "timeout", "20s")))));
    }

    private Optional<Primitive> ofAgent(ResourceItem item, ScriptAgents.Known known) {
        if (item.arguments().size() > known.parameters().size()) {
            problems.add(item.word().problem("'" + item.word().text() + "' has "
                    + item.arguments().size() + " arguments; " + item.script() + " takes at most "
                    + known.parameters().size() + ": " + String.join(", ", known.parameters())));
            return Optional.empty();
        }
        var values = new TreeMap<String, String>();
        for (int i = 0; i < item.arguments().size(); i++) {
            if (!item.arguments().get(i).isEmpty()) {
                values.put(known.parameters().get(i), item.arguments().get(i));
            }
        }
        return Optional.of(ofScript(item, known.agent(), values));
    }

    /**
     * A unit that systemd has only generated from the init script does not count. It never asks the script's
     * {@code status}, and stays active whatever becomes of the service.
     */
    private boolean mayHaveUnit(String script) {
        return !(machine.look("/run/systemd/system") instanceof MachineFacts.Look.Missing) && !(machine
                .look("/run/systemd/generator.late/" + script
                        + ".service") instanceof MachineFacts.Look.Found);
    }

    /**
     * Searches resource.d and then the init scripts, as Heartbeat does. A service that systemd runs uses
     * its unit. The class {@code heartbeat} reads the text of {@code status}, like Heartbeat.
     */
    private Optional<Primitive> script(ResourceItem item) {
        var name = AgentName.parse("heartbeat:" + item.script());
        if (name.isEmpty()) {
            problems.add(item.word().problem("'" + item.script() + "' is not the name of a script"));
            return Optional.empty();
        }
        var installed = Set.copyOf(agents.agents());
        var unit = AgentName.parse("systemd:" + item.script());
        // The heartbeat class also lists init scripts. One that has a unit only forwards to that.
        boolean isOwnScript = installed.contains(name.get())
                && (!mayHaveUnit(item.script())
                        || AgentName.parse("lsb:" + item.script()).filter(installed::contains).isEmpty());
        if (item.arguments().isEmpty() && !isOwnScript && unit.filter(installed::contains).isPresent()) {
            return Optional.of(ofScript(item, unit.get(), new TreeMap<>()));
        }
        if (!installed.isEmpty() && agents.metadata(name.get()).isEmpty()) {
            leftOut.add(item.word().problem("there is no script '" + item.script()
                    + "' on this node, neither "
                    + "in /etc/ha.d/resource.d nor in /etc/init.d, and no such unit; install it on every node"
                    + " before you load this, or name another agent"));
        }
        var places = new TreeMap<String, String>();
        for (int i = 0; i < item.arguments().size(); i++) {
            if (!item.arguments().get(i).isEmpty()) {
                places.put(Integer.toString(i + 1), item.arguments().get(i));
            }
        }
        return Optional.of(ofScript(item, name.get(), places));
    }

    private Primitive ofScript(ResourceItem item, AgentName agent, Map<String, String> values) {
        var limit = Map.of("timeout", SCRIPT_TIMEOUT);
        return new Primitive(freeId(item.script()), agent,
                values.isEmpty() ? List.of() : List.of(NvSet.of(values)), List.of(),
                List.of(operation("start", limit), operation("stop", limit),
                        new Operation("monitor", new TreeMap<>(Map.of("interval", "10s", "timeout", "1min")),
                                NvSet.of(agent.isOcf() ? Map.of() : Map.of(Fall.NAME, SCRIPT_FALL)))));
    }

    /** Replaces {@code drbddisk} with a DRBD resource that runs on every node and is promoted on one. */
    Primitive disk(String resource) {
        return new Primitive(freeId("drbd-" + resource), AgentName.ocf("linbit", "drbd"),
                List.of(NvSet.of(Map.of("drbd_resource", resource))), List.of(),
                List.of(operation("start", Map.of("timeout", "240s")),
                        operation("stop", Map.of("timeout", "100s")),
                        operation("promote", Map.of("timeout", "90s")),
                        operation("demote", Map.of("timeout", "90s")),
                        operation("notify", Map.of("timeout", "90s")),
                        operation("monitor", Map.of("interval", "10s", "role", "Promoted", "timeout", "20s")),
                        operation("monitor",
                                Map.of("interval", "20s", "role", "Unpromoted", "timeout", "20s"))));
    }

    /** Creates the resource that counts each node's reachable hosts. */
    Primitive ping(List<String> hosts, int pointsEach) {
        return new Primitive(freeId("ping"), AgentName.ocf("pacemaker", "ping"),
                List.of(NvSet.of(Map.of("host_list", String.join(" ", hosts), "multiplier",
                        Integer.toString(pointsEach), "dampen", "5s"))),
                List.of(), List.of(operation("monitor", Map.of("interval", "10s", "timeout", "60s"))));
    }

    private static Operation operation(String name, Map<String, String> attributes) {
        var all = new TreeMap<>(attributes);
        all.putIfAbsent("interval", "0s");
        return new Operation(name, all, NvSet.of(Map.of()));
    }

    /** {@code ADDRESS[/LENGTH[/INTERFACE[:LABEL]][/BROADCAST]]}. */
    record AddressText(TreeMap<String, String> parameters, List<String> problems) {

        private static final int DOTTED_BITS = 32;

        static AddressText read(String text) {
            var parts = text.split("/", -1);
            var read = new AddressText(new TreeMap<>(Map.of("ip", parts[0])), new ArrayList<>());
            IpAddress.problem(parts[0]).ifPresent(read.problems::add);
            var width = IpAddress.parse(parts[0]).map(IpAddress::width).orElse(DOTTED_BITS);
            if (parts.length > 1 && !parts[1].isEmpty()) {
                read.length(parts[1], width);
            }
            for (int i = 2; i < parts.length; i++) {
                if (i == parts.length - 1 && IpAddress.looksLikeAddress(parts[i])) {
                    IpAddress.problem(parts[i]).ifPresent(read.problems::add);
                    read.parameters.put("broadcast", parts[i]);
                } else if (i == 2) {
                    read.device(parts[i]);
                } else {
                    read.problems.add("'" + text + "' has too many parts: it is "
                            + "ADDRESS/LENGTH/INTERFACE/BROADCAST");
                }
            }
            return read;
        }

        private void length(String text, int width) {
            var length = IpAddress.parse(text).filter(mask -> mask.width() == DOTTED_BITS)
                    .map(AddressText::ones).orElse(text);
            if (length.matches("[0-9]{1,3}") && Integer.parseInt(length) <= width) {
                parameters.put("cidr_netmask", length);
            } else {
                problems.add("'" + text + "' is not a prefix length: 0 to " + width);
            }
        }

        /** The prefix length of a mask such as 255.255.255.0. A non-contiguous mask is returned as it is. */
        private static String ones(IpAddress mask) {
            int bits = mask.bits().intValue();
            int ones = Integer.numberOfLeadingZeros(~bits);
            return ones == Integer.bitCount(bits) ? Integer.toString(ones) : "a mask with gaps";
        }

        private void device(String text) {
            int colon = text.indexOf(':');
            var name = colon < 0 ? text : text.substring(0, colon);
            if (!name.isEmpty()) {
                parameters.put("nic", name);
            }
            if (colon >= 0 && colon + 1 < text.length()) {
                parameters.put("iflabel", text.substring(colon + 1));
            }
        }
    }
}
