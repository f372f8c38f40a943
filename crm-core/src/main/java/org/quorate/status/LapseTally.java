package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.NodeName;

/**
 * Decides when a sign of trouble has lasted long enough to be a {@link Lapse}. The daemon takes a
 * {@link Look} once a second, and this counts the looks. It counts them instead of measuring time, so that
 * neither a step of the clock nor a pause of the daemon raises an alarm by itself.
 *
 * <p>The plain case is one sign, such as "n2 is not heard". An election or the record of a lost node shows
 * signs too, for fewer than {@link Look#PASSING_LOOKS} looks. So a sign is a lapse only after the number of
 * looks in a row that it names.
 *
 * <p>The status may be out of date although no single sign has lasted. Then the lapse is
 * {@link Lapse.Kind#CATCHES_UP}, which keeps the verdict from being OK. There are five such cases.
 * <ol>
 * <li>A lapse that kept results from the log has just ended. The nodes have yet to offer them again.
 * <li>Troubles have followed each other without a break. For three looks there is no DC, and for the next
 *     three n2 is not heard: neither sign lasts, but the node has been out of touch for six.
 * <li>The node is just back from a long time out of touch. Its peers may not have told it their news yet.
 * <li>A sign appears soon after such a return. It may be the same trouble, so the earlier looks count too.
 * <li>A member is joining again, and has done things that the log does not know of.
 * </ol>
 *
 * @param signs for each sign of the last look, by its key, the looks in a row that have shown it
 * @param dueIndex the highest log index that a member had applied at the last look but one. A member that
 *     lacks it now has had a whole interval to apply it
 * @param newestIndex the same at the last look. It is due at the next
 * @param sinceResultsHeld the looks since a lapse last kept results from the log
 * @param outOfTouch the looks in a row at which the node was out of touch in any way
 * @param lastReturn the end of the last time out of touch
 * @param lookedAt the time of the last look
 */
public record LapseTally(Map<String, Streak> signs, long dueIndex, long newestIndex, Streak sinceResultsHeld,
        Streak outOfTouch, Return lastReturn, Instant lookedAt) {

    /** A node offers its results again within 5 s. */
    private static final int LOOKS_TO_OFFER_RESULTS = 7;
    /** Peers tell their news once they are in touch themselves, and a lag shows only between two looks. */
    private static final int LOOKS_TO_HEAR_NEWS = 2;
    private static final long NO_INDEX = -1;

    /** A number of looks in a row, and the time when they began. */
    public record Streak(long looks, Instant since) {

        static Streak beginningAt(Instant at) {
            return new Streak(0, at);
        }

        Streak plus(long more) {
            return new Streak(looks + more, since);
        }
    }

    /**
     * The moment at which the node came back into touch.
     *
     * @param looksAway for how many looks it had been out of touch
     * @param looksAgo the looks since then
     * @param isFromLongTrouble whether looks had shown a trouble, and it was more than a passing one. The
     *     daemon's own start is no trouble
     */
    public record Return(long looksAway, long looksAgo, boolean isFromLongTrouble) {

        /** The daemon has not been in touch since it started. */
        static final Return NEVER = new Return(0, 0, false);

        boolean hasHappened() {
            return looksAway > 0;
        }

        Return aLookLater() {
            return new Return(looksAway, looksAgo + 1, isFromLongTrouble);
        }

        boolean awaitsNews() {
            return isFromLongTrouble && looksAgo < LOOKS_TO_HEAR_NEWS;
        }

        /**
         * The looks of the trouble before this return that count for a later sign. They count if the sign
         * began within the passing looks after the return.
         *
         * <p>They can stand in for the passing looks only. A sign such as a lag asks for more looks than
         * those, because a peer reports its index only once in a heartbeat period. Until that period is over
         * the report may simply be old, however long the earlier trouble was.
         */
        long creditFor(Streak sign) {
            long looksBetween = looksAgo - sign.looks();
            return looksBetween < Look.PASSING_LOOKS ? Math.min(looksAway, Look.PASSING_LOOKS) : 0;
        }
    }

    /**
     * A new daemon cannot know for how long a trouble has lasted, so it is out of touch until a look shows
     * otherwise.
     */
    public static LapseTally startedAt(Instant now) {
        return new LapseTally(Map.of(), NO_INDEX, NO_INDEX, new Streak(LOOKS_TO_OFFER_RESULTS, now),
                new Streak(Look.PASSING_LOOKS, now), Return.NEVER, now);
    }

    /** Counts a look. To be called once in {@link Look#INTERVAL}. */
    public LapseTally after(Look look) {
        var fresh = Streak.beginningAt(look.at());
        var counted = new TreeMap<String, Streak>();
        for (var sign : look.signs(newestIndex)) {
            counted.put(sign.key(), signs.getOrDefault(sign.key(), fresh).plus(1));
        }
        var awaySoFar = outOfTouchBefore(look);
        var away = look.isInTouch(newestIndex) ? fresh : (awaySoFar.looks() == 0 ? fresh : awaySoFar).plus(1);
        var next = new LapseTally(counted, newestIndex, look.newest(), sinceResultsHeld.plus(1), away,
                returnAsOf(look, newestIndex).aLookLater(), look.at());
        boolean holdsResults = new Touch(next.lapses(look), look.reach().links()).holdsResultsBack();
        return holdsResults ? next.withResultsHeld() : next;
    }

    private LapseTally withResultsHeld() {
        return new LapseTally(signs, dueIndex, newestIndex, Streak.beginningAt(lookedAt), outOfTouch,
                lastReturn, lookedAt);
    }

    /**
     * The lapses now, the worst first. The look need not be a counted one: the status takes one whenever it
     * is asked for, so that a lapse ends as soon as its sign does.
     */
    public List<Lapse> lapses(Look look) {
        var lapses = new ArrayList<Lapse>();
        for (var sign : signsStillShown(look)) {
            var streak = streakOf(sign);
            if (streak.looks() >= sign.looks()) {
                lapses.add(new Lapse(sign.kind(), sign.node().value(), sign.text(), streak.since()));
            }
        }
        if (lapses.isEmpty() && look.isQuorate()) {
            return catchingUp(look).stream().toList();
        }
        return lapses.stream().distinct().sorted(Comparator.comparing(Lapse::kind)).toList();
    }

    /** The five cases, in their order. */
    private Optional<Lapse> catchingUp(Look look) {
        var self = look.self();
        if (sinceResultsHeld.looks() < LOOKS_TO_OFFER_RESULTS) {
            return catchesUp(self, "the log works again, and may still lack results", sinceResultsHeld);
        }
        var notInTouch = "node " + self + " is not in touch with the cluster yet";
        var returned = returnAsOf(look, dueIndex);
        boolean hasUnbrokenTrouble = outOfTouchBefore(look).looks() >= Look.PASSING_LOOKS
                && !look.isInTouch(dueIndex);
        if (hasUnbrokenTrouble || returned.awaitsNews()) {
            return catchesUp(self, notInTouch, outOfTouch);
        }
        for (var sign : signsStillShown(look)) {
            var streak = streakOf(sign);
            if (!sign.isOfALink() && streak.looks() + returned.creditFor(streak) >= sign.looks()) {
                return catchesUp(self, notInTouch, streak);
            }
        }
        return look.rejoining()
                .flatMap(node -> catchesUp(node, "node " + node + " is joining again", outOfTouch));
    }

    private static Optional<Lapse> catchesUp(NodeName node, String text, Streak streak) {
        return Optional.of(new Lapse(Lapse.Kind.CATCHES_UP, node.value(), text, streak.since()));
    }

    /** The last return, which is this very look if it is the first in touch. */
    private Return returnAsOf(Look look, long due) {
        long looksAway = outOfTouchBefore(look).looks();
        if (looksAway == 0 || !look.isInTouch(due)) {
            return lastReturn;
        }
        boolean wasSeen = outOfTouch.looks() > 0;
        return new Return(looksAway, 0,
                lastReturn.hasHappened() && wasSeen && looksAway >= Look.PASSING_LOOKS);
    }

    /** A daemon that has stood still cannot know what it would have seen, so missed looks count as bad. */
    private Streak outOfTouchBefore(Look look) {
        long missed = Math.max(0, Duration.between(lookedAt, look.at()).dividedBy(Look.INTERVAL) - 1);
        return outOfTouch.plus(missed);
    }

    /** The signs of this look that the last counted look has shown too. */
    private List<Look.Sign> signsStillShown(Look look) {
        return signs.isEmpty()
                ? List.of()
                : look.signs(dueIndex).stream().filter(sign -> signs.containsKey(sign.key())).toList();
    }

    private Streak streakOf(Look.Sign sign) {
        return Objects.requireNonNull(signs.get(sign.key()));
    }
}
