package org.quorate.faults;

import java.util.List;

/**
 * All that was seen in a round, from outside the product. Times are {@link Micros}.
 *
 * @param storm from the beginning of the storm until the judges stopped looking
 * @param chore from the operator's first command until the cluster had confirmed the last
 */
record RoundRecord(StormRound round, Period storm, List<Struck> blows, Period chore, List<Shot> shots,
        Traces traces, Detections detections) {

    static final long NEVER = Long.MAX_VALUE / 2;

    /** What the supervisors, the switch and the services have written. */
    record Traces(List<DaemonRun> daemons, List<Heartbeat> wire, List<Sign> signs) {}

    record Period(long from, long until) {

        boolean has(long moment) {
            return from <= moment && moment <= until;
        }

        long length() {
            return until - from;
        }
    }

    /**
     * A fault as it happened. Injecting and healing take time, the more the slower the machine is.
     *
     * @param possibly from before the injection until after the healing
     * @param certainly from after the injection until before the healing
     */
    record Struck(Blow blow, Period possibly, Period certainly) {}

    /** The fence device has begun to turn a node off, or its watchdog has reset it. */
    record Shot(String node, long at, Means means) {

        enum Means {
            DEVICE, WATCHDOG
        }

        Shot(String node, long at) {
            this(node, at, Means.DEVICE);
        }

        String how() {
            return means == Means.DEVICE ? "fenced" : "reset";
        }
    }

    /** @param ended {@link #NEVER} if the daemon still runs, or lost its power */
    record DaemonRun(String node, long started, long ended, int status) {

        static List<DaemonRun> read(String trace) {
            var lines = Sign.words(trace);
            return lines.stream().filter(words -> words.length == 2)
                    .map(start -> lines.stream().filter(end -> end.length == 4 && end[1].equals(start[1]))
                            .map(end -> new DaemonRun(end[0], Long.parseLong(end[1]), Long.parseLong(end[2]),
                                    Integer.parseInt(end[3])))
                            .findFirst().orElse(new DaemonRun(start[0], Long.parseLong(start[1]), NEVER, 0)))
                    .toList();
        }
    }

    /** A datagram that the switch has delivered. */
    record Heartbeat(String sender, String receiver, int kind, long at) {

        /** The kinds of docs/design/membership.md. */
        static final int RENEW = 16;
        static final int ANSWER = 17;
        /** By ARP. Its sender is the announced address. */
        static final int ANNOUNCEMENT = 0;

        static List<Heartbeat> read(String trace) {
            return Sign.words(trace).stream().map(words -> new Heartbeat(words[0], words[1],
                    Integer.parseInt(words[2]), Long.parseLong(words[3]))).toList();
        }
    }

    List<DaemonRun> daemons() {
        return traces.daemons;
    }

    List<Heartbeat> wire() {
        return traces.wire;
    }

    List<Sign> signs() {
        return traces.signs;
    }

    /** A moment as the story tells it. */
    String when(long moment) {
        return Micros.asSeconds(moment - storm.from);
    }

    List<Struck> blowsAt(String node) {
        return blows.stream().filter(struck -> struck.blow.node().equals(node)).toList();
    }

    /** Whether a node of a pair has started this after it was restored to a time when it was alone. */
    boolean isOfRestoredPairNode(Running run) {
        return round.shape().isPair() && blowsAt(run.node()).stream()
                .anyMatch(struck -> struck.blow.kind() == Blow.Kind.RESTORED
                        && struck.certainly.from < run.from());
    }

    /** Whether the operator has begun that chore by then. */
    boolean wasAsked(Chore.Kind kind, String target, long moment) {
        return round.chore().is(kind, target) && chore.from <= moment;
    }

    /** Whether a join has begun by then, which makes a majority one voter larger. */
    boolean hasGrown(long moment) {
        return round.chore().kind() == Chore.Kind.JOIN && chore.from <= moment;
    }
}
