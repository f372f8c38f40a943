package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;

/**
 * Makes one loss of the entries that a pair writes when it has a log again. A node that has served by itself
 * gives an <i>account</i>: it names its silent peer, and what it has served since when. Not thread-safe.
 */
final class PairAccounts {

    /** Both nodes have joined again within this time. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    private final List<HistoryEvent> losses = new ArrayList<>();
    /** The UP events of the accounts, by resource. */
    private final Map<String, HistoryEvent> takeovers = new TreeMap<>();
    /** The outages that those have ended, by resource. */
    private final Map<String, Incident.Outage> outages = new TreeMap<>();

    PairAccounts(HistoryEvent first) {
        losses.add(first);
    }

    private static boolean isAccount(HistoryEvent loss) {
        return !loss.fact(Fact.SINCE).isEmpty();
    }

    /** Takes a second report of the same loss, and says whether it is one. */
    boolean takes(HistoryEvent loss) {
        var first = losses.getFirst();
        boolean isSame = losses.size() == 1 && first.kind() == Kind.NODE_LOST
                && (isAccount(first) || isAccount(loss))
                && (isAccount(first) && isAccount(loss)) != first.node().equals(loss.node())
                && Duration.between(first.at(), loss.at()).abs().compareTo(TOGETHER) < 0;
        return isSame && losses.add(loss);
    }

    boolean isFromALoss(HistoryEvent event) {
        return losses.stream()
                .anyMatch(loss -> loss.kind() == Kind.NODE_LOST && loss.index() == event.index());
    }

    /** Notes an UP event, which ends an outage if it is part of an account. */
    void served(HistoryEvent up) {
        accounts().filter(account -> account.index() == up.index()).map(PairAccounts::since)
                .forEach(since -> {
                    takeovers.put(up.resource(), up);
                    outages.put(up.resource(), new Incident.Outage(up.resource(), since,
                            Duration.between(since, up.at()), Incident.End.RECOVERED, up.node()));
                });
    }

    /** When a node began to serve each resource by itself. No start is in the log for that. */
    Stream<HistoryEvent> takeovers() {
        return takeovers.values().stream()
                .map(up -> up.saying(up.text() + " on " + up.node() + ", which has taken it over by itself"));
    }

    /** These events without the reports that {@link #cause} stands for. */
    Stream<HistoryEvent> besidesTheCause(List<HistoryEvent> events) {
        var lost = cause().node();
        return events.stream().filter(event -> !losses.contains(event) || !event.node().equals(lost));
    }

    private Stream<HistoryEvent> accounts() {
        return losses.stream().filter(PairAccounts::isAccount);
    }

    private static Instant since(HistoryEvent account) {
        return Instant.parse(account.fact(Fact.SINCE));
    }

    Optional<Instant> silentSince() {
        return accounts().findFirst().map(PairAccounts::since);
    }

    /** An account knows better than the log whether these resources served. */
    List<Incident.Outage> corrected(List<Incident.Outage> ofLog) {
        var served = accounts().flatMap(account -> account.resources().stream()).collect(Collectors.toSet());
        return Stream.concat(outages.values().stream(),
                ofLog.stream().filter(outage -> !served.contains(outage.resource()))).toList();
    }

    /** Two nodes that were only apart name each other. The one whose services the other took was lost. */
    HistoryEvent cause() {
        var cause = losses.stream().filter(loss -> !isAccount(loss)).findFirst()
                .or(() -> accounts().filter(account -> outages.values().stream()
                        .anyMatch(outage -> !outage.node().equals(account.node()))).findFirst())
                .orElse(losses.getFirst());
        for (var loss : losses) {
            cause = cause.with(Fact.DRILL, loss.fact(Fact.DRILL));
        }
        return silentSince().map(cause.about(List.of())::dated).orElse(cause);
    }
}
