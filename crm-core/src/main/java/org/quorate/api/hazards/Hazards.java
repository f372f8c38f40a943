package org.quorate.api.hazards;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.FencingProof;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.ownership.Owners;

/**
 * Finds resources that killing does not stop and that have no other protection. After their node is lost, the
 * cluster cannot know that they have stopped.
 */
public final class Hazards {

    static final String FORCE = "; or take the risk with: crm --force configure ...";

    /**
     * The agents of servers that replicate by themselves, so that nothing of them outlives their processes.
     */
    private static final Set<String> REPLICATING = Set.of("redis", "pgsql", "pgsqlms", "mysql", "mariadb",
            "ag");
    private static final String OWN_DISKS = "; or set isolation=kill, if each replica has a disk of its own";

    private final ClusterState state;
    private final Configuration configuration;
    private final EffectiveAttributes attributes;

    private Hazards(ClusterState state, Configuration configuration) {
        this.state = state;
        this.configuration = configuration;
        attributes = new EffectiveAttributes(configuration, state.progress().transition().computedAt());
    }

    /** The resources that write to shared data. They are accepted only with force. */
    public static List<Problem> grave(ClusterState state, Configuration configuration) {
        var hazards = new Hazards(state, configuration);
        var unguarded = hazards.acceptsPromotions()
                ? List.<Problem>of()
                : hazards.of(Claim.PROMOTE, FORCE);
        return Stream.concat(unguarded.stream(), hazards.missingWatchdog(FORCE).stream()).toList();
    }

    /** Reports a missing watchdog if the configuration declares that every node has one. */
    private Optional<Problem> missingWatchdog(String andElse) {
        var timeout = OptionCatalog.property(configuration, "fencing-watchdog-timeout");
        return Durations.parse(timeout).filter(Duration::isZero).isPresent() || doAllNodesHaveAWatchdog()
                ? Optional.empty()
                : Optional
                        .of(new Problem("property fencing-watchdog-timeout", "not every node has a watchdog:"
                                + " set 'watchdog = auto' in quorated.conf on every node" + andElse));
    }

    /**
     * The other resources. They stay down until an operator confirms that the node is off. Shared data is
     * among them where it is accepted without force.
     */
    public static List<Problem> others(ClusterState state, Configuration configuration) {
        var hazards = new Hazards(state, configuration);
        var started = hazards.of(Claim.START, "; or set isolation=kill, if killing its processes is enough");
        var promoted = hazards.acceptsPromotions()
                ? hazards.of(Claim.PROMOTE, "")
                : List.<Problem>of();
        return Stream.concat(started.stream(), promoted.stream()).toList();
    }

    private List<Problem> of(Claim claim, String andElse) {
        if (hasDevice(FencingProof::isGivenBy) || doAllNodesHaveAWatchdog()) {
            return List.of();
        }
        return configuration.primitives().stream()
                .filter(primitive -> Claim.of(configuration, primitive.id()) == claim && isHard(primitive))
                .map(primitive -> new Problem("primitive " + primitive.id(), "nothing makes sure that "
                        + primitive.agent()
                        + " has stopped on a lost node before another takes over: configure "
                        + "a fence device (crm configure primitive ID stonith:AGENT ...), "
                        + "or set 'watchdog = auto' in quorated.conf on every node"
                        + (claim == Claim.PROMOTE && REPLICATING.contains(primitive.agent().type())
                                ? OWN_DISKS
                                : "")
                        + andElse))
                .toList();
    }

    /** Whoever turns fencing off has taken the risk. Earlier releases accept a device that proves nothing. */
    private boolean acceptsPromotions() {
        return !OptionCatalog.isOn(configuration, "fencing-enabled") || hasDevice(Primitive::isFenceDevice);
    }

    private boolean hasDevice(Predicate<Primitive> which) {
        return OptionCatalog.isOn(configuration, "fencing-enabled")
                && configuration.primitives().stream().anyMatch(which);
    }

    private boolean doAllNodesHaveAWatchdog() {
        var nodes = state.nodes().values().stream()
                .filter(node -> node.isMember() && node.traits().kind() == NodeStatus.Kind.NODE).toList();
        return !nodes.isEmpty()
                && nodes.stream().allMatch(node -> Owners.isolationOf(state, node) == Isolation.WATCHDOG);
    }

    private boolean isHard(Primitive primitive) {
        return !primitive.isFenceDevice()
                && MetaAttributes.exclusivity(configuration, primitive.id()) == Exclusivity.AT_MOST_ONE
                && !KillableAgents.isKillable(primitive, attributes.options(primitive));
    }
}
