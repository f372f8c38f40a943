package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.rules.DateRules;
import org.quorate.rules.Rules;
import org.quorate.state.work.Transition;

/**
 * Finds the <i>stamps</i> of commands and states: the times that some node's wall clock gave them, and from
 * which a decision counts a wait. A new time in the state that a decision reads belongs here too.
 */
public final class Stamps {

    /** The longest that a move may last. */
    private static final Duration LONGEST_MOVE = Duration.ofMinutes(10);

    private Stamps() {}

    /**
     * One stamp.
     *
     * @param lead how far it may have lain in the future when it was made; zero unless it ends a wait
     */
    public record Stamp(Instant at, Duration lead) {

        static Stamp of(Instant at) {
            return new Stamp(at, Duration.ZERO);
        }
    }

    /** Gives a stamp another time. */
    @FunctionalInterface
    public interface Restamping {

        Instant of(Stamp stamp);
    }

    /** What a command may leave in the state, all of one clock. The first tells when it was made. */
    public static List<Stamp> of(Command command) {
        var made = Stamp.of(command.at());
        return switch (command) {
            case Command.AdoptTransition adopt -> List.of(Stamp.of(adopt.transition().computedAt()));
            case Command.ActionResult ended -> List.of(made, Stamp.of(ended.result().at()));
            case Command.MonitorChanged changed -> List.of(made, Stamp.of(changed.result().at()));
            case Command.MoveResource move -> List.of(made, new Stamp(move.until(), LONGEST_MOVE));
            case Command.ActionResults several -> {
                var all = new ArrayList<>(List.of(made));
                several.results().forEach(result -> all.addAll(of(result)));
                yield all;
            }
            case Command.SetAttributes set when !set.delay().isZero() ->
                List.of(made, Stamp.of(set.at().truncatedTo(ChronoUnit.MILLIS)),
                        new Stamp(set.at().plus(set.delay()).truncatedTo(ChronoUnit.MILLIS), set.delay()));
            default -> List.of(made);
        };
    }

    /** The state with other times. It is for decisions only, and must never be stored. */
    public static ClusterState changed(ClusterState state, Restamping restamping) {
        UnaryOperator<Instant> past = at -> restamping.of(Stamp.of(at));
        var cib = state.cib();
        var commits = cib.history().stream().map(change -> new ConfigurationChange(change.version(),
                past.apply(change.at()), change.origin(), change.message(), change.edits())).toList();
        var kept = choosingParameters(cib.current());
        var transition = state.progress().transition();
        return new ClusterState(state.position(),
                new VersionedConfiguration(cib.version(), cib.current(), commits, cib.removed(),
                        cib.access()),
                each(state.nodes(), node -> node
                        .withPresence(node.presence(), past.apply(node.since()), node.changedAt())
                        .withAttributes(Attributes.restamped(node.attributes(), kept, restamping))),
                each(state.resources(), status -> changed(status, restamping)),
                new Progress(new Transition(transition.id(), transition.basedOn(),
                        past.apply(transition.computedAt()), transition.actions()),
                        state.progress().endings()),
                new Observations(state.fencings().stream()
                        .map(fencing -> new Fencing(fencing.target(), fencing.how(),
                                fencing.ending(), past.apply(fencing.at())))
                        .toList(), state.evidence()),
                state.keys(), state.voters());
    }

    /**
     * The attributes on which parameters depend. Their dampening keeps its stored times, because a node
     * computes the parameters from those. If the DC saw other values, it would restart the resource for ever.
     */
    private static Set<String> choosingParameters(Configuration configuration) {
        return Stream.concat(configuration.resources().stream(), configuration.primitives().stream())
                .flatMap(DateRules::sets).flatMap(List::stream).flatMap(set -> set.rules().stream())
                .flatMap(rule -> Rules.attributes(rule.expression())).collect(Collectors.toSet());
    }

    private static ResourceStatus changed(ResourceStatus status, Restamping restamping) {
        UnaryOperator<OpRecord> result = one -> new OpRecord(one.action(), one.exit(), one.status(),
                restamping.of(Stamp.of(one.at())), one.took(), one.exitReason(), one.digest(),
                one.reloadable());
        var nodes = each(status.nodes(), known -> new ResourceOnNode(known.activity(),
                each(known.operations(), result), each(known.failures(),
                        failed -> new Failures(failed.count(), result.apply(failed.last()),
                                failed.inARow())),
                known.sequences()));
        return new ResourceStatus(nodes, status.owners(),
                status.requests().stream().map(request -> changed(request, restamping)).toList());
    }

    private static Request changed(Request request, Restamping restamping) {
        return switch (request) {
            case Request.Move(var to, var asked, var until) ->
                new Request.Move(to, asked, restamping.of(new Stamp(until, LONGEST_MOVE)));
            case Request.Lock(var to, var asked, var since) ->
                new Request.Lock(to, asked, restamping.of(Stamp.of(since)));
            case Request.Stay _,Request.Restart _ -> request;
        };
    }

    private static <K, V> SortedMap<K, V> each(SortedMap<K, V> map, UnaryOperator<V> change) {
        var changed = new TreeMap<>(map);
        changed.replaceAll((_, value) -> change.apply(value));
        return changed;
    }
}
