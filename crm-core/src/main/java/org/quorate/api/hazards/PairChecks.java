package org.quorate.api.hazards;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agent.check.CheckSettings;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.status.PairNotes;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.HostPort;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.UnfencedPair;
import org.quorate.rules.Observers;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.Voters;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.ownership.Witnesses;

/**
 * What a commit says of a configuration on two machines.
 *
 * @param voters those of the log, or of the settings
 */
public record PairChecks(ClusterState state, Voters voters) {

    /** At most this many resources are named in a line. */
    private static final int MOST_NAMED = 4;

    public static PairChecks of(ClusterControl control) {
        var state = control.state();
        return new PairChecks(state, state.voters().or(control.votersAtSetUp(), Instant.EPOCH));
    }

    /**
     * Whoever asks for an unfenced pair gets one for what keeps no data, so the edits get that confirmation.
     * A file that replaces the configuration takes no confirmation away.
     */
    public List<ConfigurationEdit> confirming(Configuration before, List<ConfigurationEdit> edits) {
        boolean confirms = Pairs.areTwoDataNodes(voters)
                && (!UnfencedPair.isAskedFor(before) || UnfencedPair.isConfirmed(before))
                && edits.stream().noneMatch(PairChecks::withdraws)
                && ConfigurationEdits.apply(before, edits) instanceof EditResult.Edited(var after)
                && UnfencedPair.isUndecided(after);
        var confirmation = new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES,
                NvSet.of(Map.of(UnfencedPair.OPTION, OptionCatalog.isOn(before, UnfencedPair.OPTION)
                        ? OptionCatalog.property(before, UnfencedPair.OPTION)
                        : UnfencedPair.IMPLIED)));
        return confirms ? Stream.concat(edits.stream(), Stream.of(confirmation)).toList() : edits;
    }

    /** The data that a cut link would run on both nodes, although the operator has not typed the consent. */
    public List<Problem> unfencedData(Configuration configuration) {
        return Pairs.areTwoDataNodes(voters) ? ImpliedConsent.problems(configuration) : List.of();
    }

    private static boolean withdraws(ConfigurationEdit edit) {
        return edit instanceof ConfigurationEdit.UnsetValues(_, var names)
                && names.contains(UnfencedPair.OPTION);
    }

    /** What goes on when one node of two dies, if the change has altered that. */
    public List<String> notes(Configuration before, Configuration after) {
        return abilities(after).filter(line -> !abilities(before).equals(Optional.of(line))).stream()
                .toList();
    }

    private Optional<String> abilities(Configuration configuration) {
        if (!Pairs.areTwoDataNodes(voters)) {
            return Optional.empty();
        }
        var shared = named(configuration,
                id -> Stopgaps.isAtLeastOne(configuration, id) && !isExclusive(configuration, id));
        var unfenced = named(configuration,
                id -> isExclusive(configuration, id) && !Stopgaps.needsMajority(configuration, id));
        var exclusive = exclusive(configuration);
        var parts = new ArrayList<String>();
        if (!shared.isEmpty()) {
            parts.add("serves " + shared + " at once, also if only the link is cut");
        }
        if (!unfenced.isEmpty()) {
            parts.add("takes over " + unfenced + " without proof, so a cut link makes two owners");
        }
        if (!exclusive.isEmpty()) {
            parts.add(obstacle(configuration).isEmpty()
                    ? "fences it and takes over " + exclusive
                    : "cannot take over " + exclusive + " by itself");
        }
        return Optional.of("two machines: if one falls silent, the other " + String.join(", and ", parts))
                .filter(_ -> !parts.isEmpty());
    }

    /** The at-most-one resources that would not fail over, and the observers that cannot tell anything. */
    public List<Problem> warnings(Configuration configuration) {
        var warnings = new ArrayList<Problem>();
        var exclusive = Pairs.areTwoDataNodes(voters) ? exclusive(configuration) : "";
        if (!exclusive.isEmpty()) {
            obstacle(configuration).ifPresent(why -> warnings.add(new Problem("two machines", exclusive
                    + " will not fail over: " + why
                    + (hasWatchdog()
                            ? ", and on two machines a watchdog allows a takeover only "
                                    + "together with a witness"
                            : "")
                    + "; add a witness (crm help cluster witness) or an arbiter (crm help "
                    + "cluster add), configure a fence device that turns a node off, or set "
                    + "exclusivity=at-least-one on what keeps no data"
                    + (UnfencedPair.isUndecided(configuration)
                            ? "; or, " + PairNotes.TO_CONFIRM_UNFENCED
                            : ""))));
        }
        Observers.of(configuration).stream().filter(this::watchesVoter)
                .forEach(observer -> warnings.add(new Problem("primitive " + observer.id(),
                        "observes a node of "
                                + "this cluster, so the survivor would give up when that node dies; name a "
                                + "third party, such as the gateway")));
        Observers.of(configuration).stream().map(Primitive::id)
                .filter(id -> configuration.cloneOf(id).isEmpty())
                .forEach(id -> warnings.add(new Problem("primitive " + id,
                        "observes on one node only, and the "
                                + "other does not go on alone until you clone it: crm configure clone " + id
                                + "-clone " + id)));
        return warnings;
    }

    /** An observer is a check whose attribute is 1 while it passes. */
    public static List<Problem> problems(Configuration configuration) {
        return Observers.of(configuration).stream()
                .filter(one -> !one.agent().equals(CheckSettings.AGENT)
                        || !NvSet.unconditional(one.params(), "weight").orElse("0").equals("0"))
                .map(one -> new Problem("primitive " + one.id(), "an observer must be a cloned "
                        + CheckSettings.AGENT + " without a weight, as in: primitive gateway "
                        + CheckSettings.AGENT
                        + " params kind=ping target=192.0.2.1 meta observer=true op monitor interval=500ms; "
                        + "clone gateways gateway"))
                .toList();
    }

    /** The resources that stop being at-least-one. A node that lacks the change would still start them. */
    public List<ResourceId> narrowed(Configuration before, Configuration after) {
        return Stopgaps.dataNodes(state).size() != 2
                ? List.of()
                : after.primitives().stream().map(Resource::id)
                        .filter(id -> Stopgaps.isAtLeastOne(before, id)
                                && Stopgaps.needsMajority(after, id))
                        .toList();
    }

    /** Refuses to narrow a resource while a data node is away. */
    public List<Problem> absentees(Configuration before, Configuration after) {
        var away = Stopgaps.dataNodes(state).stream()
                .filter(node -> Optional.ofNullable(state.nodes().get(node))
                        .filter(status -> status.presence() == NodeStatus.Presence.MEMBER).isEmpty())
                .toList();
        return away.isEmpty()
                ? List.of()
                : narrowed(before, after).stream().map(id -> new Problem("primitive " + id,
                        "cannot become at-most-one while " + PairNotes.names(away)
                                + " is away, which would still start it "
                                + "without a majority; start that node, or remove it (crm cluster remove)"))
                        .toList();
    }

    private Optional<String> obstacle(Configuration configuration) {
        boolean isAllowed = voters.hasPairRules() || Pairs.beginUnasked(state)
                || !OptionCatalog.property(configuration, Pairs.OPTION).isEmpty();
        return isAllowed
                ? voters.all().stream()
                        .flatMap(voter -> PeerFencing.obstacle(configuration, voter.name(), Instant.EPOCH,
                                Witnesses.obstacle(state, voter.name()).isEmpty()).stream())
                        .findFirst()
                : Optional.of("this cluster needs " + Pairs.OPTION + "=true for that");
    }

    private boolean hasWatchdog() {
        return state.nodes().values().stream().anyMatch(node -> node.traits().resetTakes().isPositive());
    }

    private boolean watchesVoter(Primitive observer) {
        var hosts = Arrays
                .asList(NvSet.unconditional(observer.params(), "target").orElse("").split("[\\s/\\[\\]]+"));
        return voters.all().stream()
                .flatMap(voter -> Stream.concat(Stream.of(voter.name().value()),
                        Stream.concat(Stream.of(voter.log()), voter.heartbeats().stream())
                                .map(place -> HostPort.parse(place).host())))
                .anyMatch(own -> hosts.stream()
                        .anyMatch(host -> host.equals(own) || host.startsWith(own + ":")));
    }

    private String exclusive(Configuration configuration) {
        return named(configuration,
                id -> isExclusive(configuration, id) && Stopgaps.needsMajority(configuration, id));
    }

    private static boolean isExclusive(Configuration configuration, ResourceId id) {
        return MetaAttributes.exclusivity(configuration, id) == Exclusivity.AT_MOST_ONE;
    }

    private static String named(Configuration configuration, Predicate<ResourceId> which) {
        var tops = configuration.primitives().stream().map(Resource::id).filter(which)
                .map(configuration::topOf)
                .distinct().toList();
        return PairNotes.names(tops.subList(0, Math.min(MOST_NAMED, tops.size())))
                + (tops.size() > MOST_NAMED ? " and " + (tops.size() - MOST_NAMED) + " more" : "");
    }
}
