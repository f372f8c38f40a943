package org.quorate.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the looks in a row that have shown each sign of a lapse. It reads no clock, so neither a step of the
 * clock nor a pause of the daemon raises an alarm.
 *
 * @param due the highest index that a member had applied at the last look but one
 * @param newest the same at the last look
 * @param held the last look at which a lapse kept results from the log, and the number of looks since
 */
public record LapseTally(Map<String, Seen> seen, long due, long newest, Seen held) {

    /** A node offers its results again within 5 s. */
    private static final int CATCHING_UP_LOOKS = 7;

    public static final LapseTally NONE = new LapseTally(Map.of(), -1, -1,
            new Seen(CATCHING_UP_LOOKS, Instant.EPOCH));

    /** One sign. */
    public record Seen(long looks, Instant since) {}

    /** To be called once in {@link Look#INTERVAL}. */
    public LapseTally after(Look look) {
        var next = new TreeMap<String, Seen>();
        for (var sign : look.signs(newest)) {
            var before = seen.getOrDefault(sign.key(), new Seen(0, look.at()));
            next.put(sign.key(), new Seen(before.looks() + 1, before.since()));
        }
        var tally = new LapseTally(next, newest, look.newest(), new Seen(held.looks() + 1, held.since()));
        return new Touch(tally.lapses(look), look.reach().links()).holdsResultsBack()
                ? new LapseTally(next, newest, look.newest(), new Seen(0, look.at()))
                : tally;
    }

    /** The signs that have lasted, and that this look still shows. The worst comes first. */
    public List<Lapse> lapses(Look look) {
        var lapses = new ArrayList<Lapse>();
        for (var sign : seen.isEmpty() ? List.<Look.Sign>of() : look.signs(due)) {
            var known = seen.get(sign.key());
            if (known != null && known.looks() >= sign.looks()) {
                lapses.add(new Lapse(sign.kind(), sign.node().value(), sign.text(), known.since()));
            }
        }
        if (lapses.isEmpty() && look.isQuorate() && held.looks() < CATCHING_UP_LOOKS) {
            return List.of(new Lapse(Lapse.Kind.CATCHES_UP, look.self().value(),
                    "the log works again, and may still lack results", held.since()));
        }
        return lapses.stream().distinct().sorted(Comparator.comparing(Lapse::kind)).toList();
    }
}
