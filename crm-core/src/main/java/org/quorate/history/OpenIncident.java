package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.history.Incident.End;
import org.quorate.history.Incident.Outage;
import org.quorate.state.Failures;

/**
 * Collects the events of an unfinished incident. It covers the failed resources and those that the DC acted
 * on in response. It stays open while any of them does not serve.
 */
final class OpenIncident {

    /** The DC reacts to a failure within this time. A later transition has another cause. */
    private static final Duration ANSWER = Duration.ofSeconds(10);
    /** A node that hears nothing can still join, and is then lost again within this time. */
    private static final Duration ONE_LOSS = Duration.ofSeconds(10);

    /** An incident without an outage closes after this time without an event. */
    private static final Duration QUIET = Duration.ofMinutes(10);
    /** The limit of events in a timeline. Beyond it, events are dropped from the middle. */
    private static final int MOST_EVENTS = 200;
    private static final int MOST_OUTAGES = 10_000;

    private final long number;
    private final HistoryEvent cause;
    private final List<HistoryEvent> timeline = new ArrayList<>();
    private final PairAccounts accounts;
    private final List<Outage> outages = new ArrayList<>();
    /** The resources whose recovery is under way. */
    private final Set<String> recovering = new HashSet<>();
    private final Map<String, Instant> downSince = new LinkedHashMap<>();
    /** The node that is lost or could not be fenced, until it is back or confirmed dead. */
    private String absent;

    /** The log index at which the lost node was lost once more. */
    private OptionalLong lostAgainAt = OptionalLong.empty();
    private boolean awaitsAnswer = true;
    private long answer = -1;
    private int omitted;
    private boolean isCutOff;
    /** The incident of the same resource that had ended just before this one. */
    private @Nullable OpenIncident earlier;
    private boolean isRepeated;
    /** The loss of quorum that the log could record only afterwards, as the loss of a node. */
    private @Nullable HistoryEvent quorumLost;

    OpenIncident(long number, HistoryEvent cause) {
        this.number = number;
        this.cause = cause;
        timeline.add(cause);
        accounts = new PairAccounts(cause);
        absent = resource().isEmpty() ? cause.node() : "";
        if (absent.isEmpty()) {
            recovering.add(cause.resource());
        }
    }

    /** The failed resource; empty for a lost node. */
    String resource() {
        return cause.kind() == Kind.NODE_LOST ? "" : cause.resource();
    }

    /** Takes a second report of its own loss, or a quick repetition of it, and says whether that is one. */
    boolean absorbs(HistoryEvent loss) {
        boolean isSame = !isCutOff && (accounts.takes(loss) || takesRepetition(loss));
        if (isSame && !timeline.getLast().equals(loss)) {
            add(loss);
        }
        return isSame;
    }

    private boolean takesRepetition(HistoryEvent loss) {
        if (cause.kind() != Kind.NODE_LOST || !cause.node().equals(loss.node()) || isDrill()
                || !loss.fact(Fact.DRILL).isEmpty() || !loss.fact(Fact.SINCE).isEmpty()
                || Duration.between(cause.at(), loss.at()).abs().compareTo(ONE_LOSS) > 0) {
            return false;
        }
        lostAgainAt = OptionalLong.of(loss.index());
        absent = loss.node();
        awaitsAnswer = true;
        return true;
    }

    boolean isDrill() {
        return !cause.fact(Fact.DRILL).isEmpty();
    }

    long number() {
        return number;
    }

    /** Whether a failure of the resource at this event would follow without a time of health. */
    boolean isRecentAt(HistoryEvent event) {
        return !isCutOff && !isLaterThan(Failures.HEALTH, event);
    }

    /** Whether the resource has failed twice in a row. A third failure makes one incident of them all. */
    boolean isRelapse() {
        return isRepeated || earlier != null;
    }

    /** Resources that must be started again have been down since this loss of quorum. */
    void follows(HistoryEvent loss) {
        quorumLost = loss;
    }

    OpenIncident after(OpenIncident ended) {
        earlier = ended;
        return this;
    }

    /** Opens the first incident of the row again, with the later events and this failure. */
    OpenIncident repeated(HistoryEvent failure) {
        var first = earlier == null ? this : earlier;
        if (earlier != null) {
            timeline.forEach(first::add);
            first.outages.addAll(outages);
            first.omitted += omitted;
        }
        first.isRepeated = true;
        first.recovering.add(cause.resource());
        first.takes(failure);
        return first;
    }

    boolean isOverAt(HistoryEvent event) {
        return isCutOff || (downSince.isEmpty() && event.index() != timeline.getLast().index()
                && ((recovering.isEmpty() && absent.isEmpty()) || isLaterThan(QUIET, event)));
    }

    private boolean isLaterThan(Duration time, HistoryEvent event) {
        return event.at().isAfter(timeline.getLast().at().plus(time));
    }

    /** Adds the event to the timeline if it belongs there, and says whether it did. */
    boolean takes(HistoryEvent event) {
        boolean belongs = switch (event.kind()) {
            case TRANSITION -> isAnswer(event);
            case PLANNED -> event.transition() == answer || concerns(event);
            case RESULT, DEGRADED, FAILURE, CONFIGURATION, REQUEST -> concerns(event);
            case NODE -> event.node().equals(absent);
            case GAP, NODE_LOST, QUORUM_LOST -> !downSince.isEmpty();
            case DOWN, UP, DELETED, ROUTINE, QUORUM_HELD -> false;
        };
        follow(event);
        if (belongs) {
            add(event);
        }
        return belongs;
    }

    private boolean isAnswer(HistoryEvent transition) {
        return awaitsAnswer && !isLaterThan(ANSWER, transition);
    }

    private boolean concerns(HistoryEvent event) {
        if (event.fact(Fact.OPERATION).equals("fence")) {
            return event.node().equals(cause.node());
        }
        return event.resources().isEmpty()
                ? event.kind() == Kind.REQUEST && !downSince.isEmpty()
                : event.resources().stream().anyMatch(recovering::contains);
    }

    private void follow(HistoryEvent event) {
        var resource = event.resource();
        switch (event.kind()) {
            case TRANSITION -> {
                answer = isAnswer(event) ? event.transition() : answer;
                awaitsAnswer = false;
            }
            case PLANNED -> {
                if (event.transition() == answer && !resource.isEmpty()) {
                    recovering.add(resource);
                }
            }
            case DOWN -> {
                if (recovering.contains(resource) || accounts.isFromALoss(event)
                        || lostAgainAt.equals(OptionalLong.of(event.index()))) {
                    recovering.add(resource);
                    downSince.putIfAbsent(resource, event.at());
                }
            }
            case RESULT -> {
                if (downSince.containsKey(resource) && event.fact(Fact.OPERATION).equals("start")) {
                    accounts.silentSince().or(() -> Optional.ofNullable(quorumLost).map(HistoryEvent::at))
                            .ifPresent(since -> downSince.put(resource, since));
                }
                if (!downSince.containsKey(resource) && event.fact(Fact.OPERATION).equals("start")) {
                    recovering.remove(resource);
                }
            }
            case UP -> {
                accounts.served(event);
                end(event, End.RECOVERED);
            }
            case DELETED -> end(event, End.DELETED);
            case FAILURE -> awaitsAnswer |= concerns(event);
            case CONFIGURATION, REQUEST -> awaitsAnswer = false;
            case NODE -> absent = event.node().equals(absent) ? "" : absent;
            case GAP -> isCutOff = true;
            case NODE_LOST, DEGRADED, ROUTINE, QUORUM_LOST, QUORUM_HELD -> {
                // These change nothing about the recovery.
            }
        }
    }

    private void end(HistoryEvent event, End end) {
        recovering.remove(event.resource());
        var from = downSince.remove(event.resource());
        if (from != null && outages.size() < MOST_OUTAGES) {
            // The two times may come from different clocks.
            var length = event.at().isBefore(from) ? Duration.ZERO : Duration.between(from, event.at());
            outages.add(new Outage(event.resource(), from, length, end, event.node()));
        }
    }

    private void add(HistoryEvent event) {
        if (timeline.size() == MOST_EVENTS) {
            timeline.remove(MOST_EVENTS / 2);
            omitted++;
        }
        timeline.add(event);
    }

    /** Passes on this incident, after the earlier one. */
    void close(Consumer<Incident> reader) {
        if (earlier != null) {
            earlier.close(reader);
        }
        reader.accept(incident());
    }

    private Incident incident() {
        var all = new ArrayList<>(outages);
        downSince.forEach((resource, from) -> all
                .add(new Outage(resource, from, Duration.ZERO, isCutOff ? End.UNKNOWN : End.NOT_YET, "")));
        var whileTheLogStoodStill = Stream.concat(Stream.ofNullable(quorumLost), accounts.takeovers())
                .sorted(Comparator.comparing(HistoryEvent::at)).limit(MOST_EVENTS);
        var events = Stream
                .of(Stream.of(accounts.cause()), whileTheLogStoodStill, accounts.besidesTheCause(timeline))
                .flatMap(part -> part).toList();
        return new Incident(number, events, omitted, accounts.corrected(all));
    }
}
