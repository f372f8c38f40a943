package org.quorate.membership.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;

/**
 * A voter's records: when it heard each node, and when it last answered "member" to it.
 *
 * @param startedAt when this life began; no reported age reaches further back
 * @param heard when the newest two-way Renew of each incarnation came; kept for {@link #KEPT}
 * @param appliedIndexes the indexes in those Renews
 * @param memberAnswers when each owner was last answered "member"; kept for {@link #KEPT}
 * @param former the list that its answers still name, if that is not the one that it has applied
 */
record VoterBook(long startedAt, Readings<Owner> heard, Readings<Owner> appliedIndexes,
        Readings<Owner> memberAnswers, Optional<FormerList> former) {

    /** Longer than any takeover wait, so a forgotten answer is always old enough. */
    static final Duration KEPT = Duration.ofHours(1);

    record Answered(VoterBook book, Message.Answer answer) {}

    static VoterBook startedAt(long now) {
        return new VoterBook(now, Readings.empty(), Readings.empty(), Readings.empty(), Optional.empty());
    }

    VoterBook naming(Optional<FormerList> list) {
        return new VoterBook(startedAt, heard, appliedIndexes, memberAnswers, list);
    }

    /** Checks the standing and records the time in one step. The answer must be sent only afterwards. */
    Answered answer(Owner asker, Message.Renew renew, AppliedPosition applied, List<NodeName> hears,
            long now) {
        var standing = applied.of(asker);
        var book = hearing(asker, renew, now);
        if (former.isPresent() && !former.get().isNeeded(book, applied.standings(), now)) {
            book = book.naming(Optional.empty());
        }
        if (standing == Standing.MEMBER) {
            book = new VoterBook(startedAt, book.heard, book.appliedIndexes,
                    memberAnswers.with(asker, now).from(now - KEPT.toNanos()), book.former);
        }
        long version = book.former.map(FormerList::version).orElse(applied.standings().votersVersion());
        return new Answered(book, new Message.Answer(renew.incarnation(), renew.sentAt(), standing,
                applied.index(), version, hears));
    }

    /** Only a two-way Renew counts as heard: a node that hears nobody is as good as dead. */
    private VoterBook hearing(Owner asker, Message.Renew renew, long now) {
        if (renew.hearing() != Message.Hearing.TWO_WAY) {
            return this;
        }
        var times = heard.with(asker, now).from(now - KEPT.toNanos());
        var indexes = appliedIndexes.with(asker, renew.appliedIndex());
        return new VoterBook(startedAt, times,
                indexes.size() == times.size() ? indexes : indexes.only(times::has), memberAnswers, former);
    }

    /**
     * The age of the last "member" answer. Defaults to the uptime, as an earlier life may have given one.
     * {@link Incarnation#NONE} means any incarnation.
     */
    long memberAge(Owner owner, long now) {
        return now - newest(memberAnswers, owner);
    }

    /** How long the node has not been heard. {@link Incarnation#NONE} means any incarnation. */
    long silentFor(Owner about, long now) {
        return now - lastHeardAt(about);
    }

    /** When the node was last heard, or the start of this life if it never was. */
    long lastHeardAt(Owner about) {
        return newest(heard, about);
    }

    private long newest(Readings<Owner> times, Owner about) {
        if (about.incarnation().equals(Incarnation.NONE)) {
            long newest = startedAt;
            for (int place = 0; place < times.size(); place++) {
                if (times.keyAt(place).node().equals(about.node())) {
                    newest = Math.max(newest, times.valueAt(place));
                }
            }
            return newest;
        }
        return times.get(about, startedAt);
    }

    /** In order, each once. */
    List<NodeName> heardWithin(Duration limit, long now) {
        var nodes = new ArrayList<NodeName>();
        for (int place = 0; place < heard.size(); place++) {
            var node = heard.keyAt(place).node();
            if (now - heard.valueAt(place) <= limit.toNanos() && !nodes.contains(node)) {
                nodes.add(node);
            }
        }
        return nodes;
    }
}
