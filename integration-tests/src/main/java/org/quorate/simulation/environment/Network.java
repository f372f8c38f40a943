package org.quorate.simulation.environment;

import java.util.HashMap;
import java.util.Map;
import org.quorate.membership.NodeName;

/**
 * The simulated network. Datagrams may be lost, delayed, duplicated or reordered. Streams may be delayed, and
 * carry nothing while cut.
 */
public final class Network {

    /** One direction between two nodes. */
    public record Way(NodeName from, NodeName to) implements Comparable<Way> {

        public boolean isBetween(NodeName one, NodeName other) {
            return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
        }

        @Override
        public int compareTo(Way other) {
            int order = from.compareTo(other.from);
            return order != 0 ? order : to.compareTo(other.to);
        }
    }

    /** The kind of network traffic. */
    public enum Kind {
        DATAGRAM, STREAM
    }

    /**
     * The quality of the network.
     *
     * @param lossPercent the share of lost datagrams
     * @param slowest the longest delay, in nanoseconds
     * @param doublePercent the share of duplicated datagrams
     */
    public record Weather(int lossPercent, long slowest, int doublePercent) {

        public static final Weather FAIR = new Weather(0, 1_000_000, 0);
    }

    private static final long QUICKEST = 50_000;
    private static final int RESENT_AFTER_LOSS = 5;

    private final Agenda agenda;
    private final Dice dice;
    private final FaultEffectCounts happenings;
    private final Map<Way, Integer> datagramCuts = new HashMap<>();
    private final Map<Way, Integer> streamCuts = new HashMap<>();
    private final Map<Way, Long> lastArrival = new HashMap<>();
    private final Map<Way, Long> lastDatagram = new HashMap<>();
    private Weather weather = Weather.FAIR;

    public Network(Agenda agenda, Dice dice, FaultEffectCounts happenings) {
        this.agenda = agenda;
        this.happenings = happenings;
        this.dice = dice;
    }

    public void weather(Weather next) {
        weather = next;
    }

    public void cut(Kind kind, Way way) {
        cuts(kind).merge(way, 1, Integer::sum);
    }

    public void mend(Kind kind, Way way) {
        cuts(kind).computeIfPresent(way, (_, count) -> count > 1 ? count - 1 : null);
    }

    public boolean isCut(Kind kind, Way way) {
        return cuts(kind).containsKey(way);
    }

    private Map<Way, Integer> cuts(Kind kind) {
        return kind == Kind.DATAGRAM ? datagramCuts : streamCuts;
    }

    /** Delivers a datagram once, twice or not at all. */
    public void datagram(Way way, Runnable arrival) {
        if (isCut(Kind.DATAGRAM, way)) {
            happenings.note(FaultEffect.DATAGRAM_CUT);
            return;
        }
        if (dice.chance(weather.lossPercent())) {
            happenings.note(FaultEffect.DATAGRAM_LOST);
            return;
        }
        arriveByDatagram(way, arrival);
        if (dice.chance(weather.doublePercent())) {
            happenings.note(FaultEffect.DATAGRAM_DOUBLED);
            arriveByDatagram(way, arrival);
        }
    }

    /** Schedules a datagram's arrival. A healthy network rarely reorders datagrams. */
    private void arriveByDatagram(Way way, Runnable arrival) {
        long at = agenda.now() + delay();
        if (weather.equals(Weather.FAIR) && !dice.chance(2)) {
            at = Math.max(at, lastDatagram.getOrDefault(way, 0L));
        }
        Long before = lastDatagram.put(way, at);
        if (before != null && at < before) {
            happenings.note(FaultEffect.DATAGRAM_OVERTAKEN);
        }
        agenda.at(at, () -> {
            if (!isCut(Kind.DATAGRAM, way)) {
                arrival.run();
            }
        });
    }

    /** Delivers a message in order, unless the path is cut. Packet loss adds delay. */
    public void stream(Way way, Runnable arrival) {
        if (isCut(Kind.STREAM, way)) {
            happenings.note(FaultEffect.STREAM_CUT);
            return;
        }
        long delay = delay();
        if (dice.chance(weather.lossPercent())) {
            happenings.note(FaultEffect.STREAM_HELD_UP);
            delay = delay * RESENT_AFTER_LOSS + dice.millis(20, 200);
        }
        long at = Math.max(agenda.now() + delay, lastArrival.getOrDefault(way, 0L));
        lastArrival.put(way, at);
        agenda.at(at, () -> {
            if (!isCut(Kind.STREAM, way)) {
                arrival.run();
            }
        });
    }

    /** Delivers a message late, on its own connection. It arrives even if its sender has died. */
    public void straggler(Way way, long delay, Runnable arrival) {
        agenda.in(delay, () -> {
            if (!isCut(Kind.STREAM, way)) {
                arrival.run();
            }
        });
    }

    /** Draws a delay. Most are short; a few are long enough for later datagrams to overtake. */
    private long delay() {
        return dice.chance(20) ? dice.between(QUICKEST, weather.slowest()) : dice.between(QUICKEST, 500_000);
    }
}
