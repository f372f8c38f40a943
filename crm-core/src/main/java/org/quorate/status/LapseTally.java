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
 */
public record LapseTally(Map<String, Seen> seen, long due, long newest) {

    public static final LapseTally NONE = new LapseTally(Map.of(), -1, -1);

    /** One sign. */
    public record Seen(long looks, Instant since) {}

    /** To be called once in {@link Look#INTERVAL}. */
    public LapseTally after(Look look) {
        var next = new TreeMap<String, Seen>();
        for (var sign : look.signs(newest)) {
            var before = seen.getOrDefault(sign.key(), new Seen(0, look.at()));
            next.put(sign.key(), new Seen(before.looks() + 1, before.since()));
        }
        return new LapseTally(next, newest, look.newest());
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
        return lapses.stream().distinct().sorted(Comparator.comparing(Lapse::kind)).toList();
    }
}
