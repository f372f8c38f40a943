package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the looks in a row that have shown each sign of a lapse. Neither a step of the clock nor a pause
 * of the daemon raises an alarm by itself, but the looks that it skips count as out of touch.
 *
 * @param due the highest index that a member had applied at the last look but one
 * @param newest the same at the last look
 * @param held the last look at which a lapse kept results from the log, and the number of looks since
 * @param outOfTouch the looks in a row at which the node was out of touch in any way. One trouble can follow
 *     another before either has lasted
 * @param back the last such time that has ended
 * @param lookedAt the time of the last look
 */
public record LapseTally(Map<String, Seen> seen, long due, long newest, Seen held, Seen outOfTouch,
        Return back, Instant lookedAt) {

    /** A node offers its results again within 5 s. */
    private static final int CATCHING_UP_LOOKS = 7;

    /** One sign. */
    public record Seen(long looks, Instant since) {

        Seen again() {
            return new Seen(looks + 1, since);
        }
    }

    /**
     * A return into touch. Some signs take seconds to show, so one that follows soon may be the same trouble.
     *
     * @param away for how many looks the node had been out of touch
     * @param ago the looks since then
     * @param isFromLongTrouble whether the trouble was seen, has lasted, and was not the daemon's own start
     */
    public record Return(long away, long ago, boolean isFromLongTrouble) {

        Return aLookLater() {
            return new Return(away, ago + 1, isFromLongTrouble);
        }

        /**
         * Much can have happened in a long trouble. The peers tell of it only after they are back in touch
         * themselves, and a lag shows only from one look to the next.
         */
        boolean awaitsNews() {
            return isFromLongTrouble && ago < 2;
        }

        /**
         * For how many looks there has been trouble, if a sign has shown in that many. What a sign needs
         * beyond the passing looks is the age of its news, and no earlier trouble makes up for that.
         */
        long withSignOf(long looks) {
            return ago - looks < Look.PASSING_LOOKS ? Math.min(away, Look.PASSING_LOOKS) + looks : looks;
        }
    }

    /**
     * A new daemon cannot know for how long a trouble has lasted, so it is out of touch until a look shows
     * otherwise.
     */
    public static LapseTally startedAt(Instant now) {
        return new LapseTally(Map.of(), -1, -1, new Seen(CATCHING_UP_LOOKS, now),
                new Seen(Look.PASSING_LOOKS, now), new Return(0, 0, false), now);
    }

    /** To be called once in {@link Look#INTERVAL}. */
    public LapseTally after(Look look) {
        var now = new Seen(0, look.at());
        var next = new TreeMap<String, Seen>();
        for (var sign : look.signs(newest)) {
            next.put(sign.key(), seen.getOrDefault(sign.key(), now).again());
        }
        var before = outOfTouchUntil(look);
        var out = look.isInTouch(newest) ? now : (before.looks() == 0 ? now : before).again();
        var returned = lastReturn(look, newest).aLookLater();
        var tally = new LapseTally(next, newest, look.newest(), held.again(), out, returned, look.at());
        return new Touch(tally.lapses(look), look.reach().links()).holdsResultsBack()
                ? new LapseTally(next, newest, look.newest(), now, out, returned, look.at())
                : tally;
    }

    /** The signs that have lasted, and that this look still shows. The worst comes first. */
    public List<Lapse> lapses(Look look) {
        var lapses = new ArrayList<Lapse>();
        for (var sign : shown(look)) {
            var known = seen.get(sign.key());
            if (known != null && known.looks() >= sign.looks()) {
                lapses.add(new Lapse(sign.kind(), sign.node().value(), sign.text(), known.since()));
            }
        }
        if (lapses.isEmpty() && look.isQuorate()) {
            return catchingUp(look).stream().toList();
        }
        return lapses.stream().distinct().sorted(Comparator.comparing(Lapse::kind)).toList();
    }

    /** Why the state proves nothing yet, although no lapse has lasted. */
    private Optional<Lapse> catchingUp(Look look) {
        var self = look.self().value();
        if (held.looks() < CATCHING_UP_LOOKS) {
            return Optional.of(new Lapse(Lapse.Kind.CATCHES_UP, self,
                    "the log works again, and may still lack results", held.since()));
        }
        return troubledSince(look)
                .map(since -> new Lapse(Lapse.Kind.CATCHES_UP, self,
                        "node " + self + " is not in touch with the cluster yet", since))
                .or(() -> look.rejoining().map(node -> new Lapse(Lapse.Kind.CATCHES_UP, node.value(),
                        "node " + node + " is joining again", outOfTouch.since())));
    }

    /** Present if troubles that have followed each other have lasted together. */
    private Optional<Instant> troubledSince(Look look) {
        if ((outOfTouchUntil(look).looks() >= Look.PASSING_LOOKS && !look.isInTouch(due))
                || lastReturn(look, due).awaitsNews()) {
            return Optional.of(outOfTouch.since());
        }
        for (var sign : shown(look)) {
            var known = seen.get(sign.key());
            if (known != null && !sign.isOfALink()
                    && lastReturn(look, due).withSignOf(known.looks()) >= sign.looks()) {
                return Optional.of(known.since());
            }
        }
        return Optional.empty();
    }

    /** The status is also asked for between two counted looks, so the return may not be counted yet. */
    private Return lastReturn(Look look, long dueIndex) {
        long away = outOfTouchUntil(look).looks();
        boolean hasBeenInTouch = back.away() > 0;
        return away > 0 && look.isInTouch(dueIndex)
                ? new Return(away, 0, hasBeenInTouch && outOfTouch.looks() > 0 && away >= Look.PASSING_LOOKS)
                : back;
    }

    /** A daemon that has stood still cannot know what the looks that it has missed would have shown. */
    private Seen outOfTouchUntil(Look look) {
        long missed = Math.max(0, Duration.between(lookedAt, look.at()).dividedBy(Look.INTERVAL) - 1);
        return new Seen(outOfTouch.looks() + missed, outOfTouch.since());
    }

    private List<Look.Sign> shown(Look look) {
        return seen.isEmpty() ? List.of() : look.signs(due);
    }
}
