package org.quorate.language;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.model.AgentName;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Suggestion;
import org.quorate.model.validation.UnusableAgents;

/**
 * Resolves an agent name such as {@code IPaddr2}, {@code systemd:nginx} or {@code ocf:quorate:IPaddr}. A bare
 * type that begins with {@code fence_} has class {@code stonith}. Any other bare type has class ocf. As in
 * crmsh, the preferred provider is heartbeat, then pacemaker, then the first one found.
 */
public final class AgentResolver {

    public static final List<String> STANDARDS = List.of("ocf", "lsb", "service", "systemd", "stonith",
            "heartbeat", "nagios");
    private static final List<String> PREFERRED = List.of("heartbeat", "pacemaker");

    private final AgentKnowledge agents;

    public AgentResolver(AgentKnowledge agents) {
        this.agents = agents;
    }

    /** The result of a lookup. */
    public sealed interface Resolution {

        record Agent(AgentName name) implements Resolution {}

        record Unknown(String why) implements Resolution {}
    }

    public Resolution resolve(String word) {
        return switch (word.split(":", -1).length) {
            case 1 -> bareType(word);
            case 2 -> twoParts(word);
            default -> full(word);
        };
    }

    private Resolution full(String word) {
        return AgentName.parse(word).<Resolution>map(this::checked)
                .orElseGet(() -> new Resolution.Unknown("'" + word
                        + "' is not the name of an agent (class:provider:type, class:type or type)"));
    }

    private Resolution checked(AgentName name) {
        // A file may be meant for a cluster with other classes. If the agents are unknown, refuse only likely
        // typos.
        if (!STANDARDS.contains(name.standard())
                && (Suggestion.nearest(name.standard(), STANDARDS).isPresent()
                        || !agents.agents().isEmpty())) {
            return new Resolution.Unknown("'" + name.standard() + "' is not an agent class"
                    + Suggestion.hint(name.standard(), STANDARDS));
        }
        return new Resolution.Agent(name);
    }

    private Resolution twoParts(String word) {
        var first = word.substring(0, word.indexOf(':'));
        if (first.equals("ocf")) {
            return bareType(word.substring(4));
        }
        if (STANDARDS.contains(first)) {
            return full(word);
        }
        boolean isProvider = agents.agents().stream().anyMatch(agent -> agent.provider().equals(first));
        return isProvider
                ? new Resolution.Unknown("'" + word + "' lacks its class; did you mean 'ocf:" + word + "'?")
                : full(word);
    }

    private Resolution bareType(String type) {
        if (type.startsWith("fence_")) {
            return full("stonith:" + type);
        }
        var known = agents.agents();
        var providers = providers(known, type);
        if (!providers.isEmpty()) {
            return new Resolution.Agent(new AgentName("ocf", preferred(providers), type));
        }
        if (known.isEmpty()) {
            return full("ocf:heartbeat:" + type);
        }
        return new Resolution.Unknown("there is no agent '" + type + "' here" + nearestType(known, type));
    }

    private static List<String> providers(SortedSet<AgentName> known, String type) {
        return known.stream().filter(agent -> agent.standard().equals("ocf") && agent.type().equals(type))
                .map(AgentName::provider).toList();
    }

    private static String preferred(List<String> providers) {
        return PREFERRED.stream().filter(providers::contains).findFirst().orElse(providers.getFirst());
    }

    private static String nearestType(SortedSet<AgentName> known, String type) {
        var refusal = AgentName.parse("ocf:pacemaker:" + type).flatMap(UnusableAgents::refusal);
        if (refusal.isPresent()) {
            return "; " + refusal.get();
        }
        var other = known.stream().filter(agent -> agent.type().equals(type)).findFirst();
        if (other.isPresent()) {
            return "; did you mean '" + other.get() + "'?";
        }
        var types = new TreeSet<String>();
        known.stream().filter(agent -> agent.standard().equals("ocf")).map(AgentName::type)
                .forEach(types::add);
        return Suggestion.hint(type, types);
    }

    /** Returns a message with the nearest name if the agent is not installed. */
    public List<String> missing(AgentName name) {
        var known = agents.agents();
        boolean isService = name.standard().equals("service") && known.stream().anyMatch(
                agent -> agent.type().equals(name.type())
                        && List.of("lsb", "systemd").contains(agent.standard()));
        if (known.isEmpty() || known.contains(name) || WitnessAgents.include(name) || isService
                || isUnit(name)) {
            return List.of();
        }
        return List.of("there is no agent '" + name + "' here" + UnusableAgents.hint(name, known));
    }

    /** The list of agents has only plain services, and no instances of templates or other kinds of units. */
    private boolean isUnit(AgentName name) {
        return List.of("systemd", "service").contains(name.standard()) && agents.metadata(name).isPresent();
    }

    /** The shortest name that {@link #resolve} maps to this agent. crmsh prints agents this way. */
    public String shortest(AgentName name) {
        if (name.standard().equals("ocf") && name.provider().equals("heartbeat")
                && !name.type().startsWith("fence_")
                && resolve(name.type()) instanceof Resolution.Agent(var back) && back.equals(name)) {
            return name.type();
        }
        return name.toString();
    }
}
