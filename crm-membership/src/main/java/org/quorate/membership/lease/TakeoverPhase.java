package org.quorate.membership.lease;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.VoterList;

/** The part of a step that finds out whether a role with other possible owners may be started here. */
final class TakeoverPhase {

    /** The limit of open questions. It is meant to exceed the number of resources in a cluster. */
    static final int MOST_OPEN = 1024;

    private TakeoverPhase() {}

    /**
     * The resources of a lost node bring equal questions. If each had its own datagrams and retries, they
     * would keep this thread from the renewals of the lease.
     */
    static void open(HeartbeatStep step, TakeoverQuestion question) {
        int open = 0;
        var progress = TakeoverProgress.of(question, step.now);
        for (var takeover : step.takeovers.values()) {
            open += takeover.waiting().size();
            if (takeover.answers(question)) {
                progress = takeover.with(question.id());
            }
        }
        if (open >= MOST_OPEN) {
            step.tell(new MembershipEvent.Notice("takeover question " + question.id() + " was dropped: "
                    + MOST_OPEN + " are open"));
            return;
        }
        step.takeovers = Sorted.with(step.takeovers, progress.question().id(), progress);
    }

    static void withdraw(HeartbeatStep step, long id) {
        for (var takeover : step.takeovers.values()) {
            if (takeover.waiting().contains(id)) {
                step.takeovers = takeover.waiting().size() == 1
                        ? Sorted.without(step.takeovers, takeover.question().id())
                        : Sorted.with(step.takeovers, takeover.question().id(), takeover.without(id));
            }
        }
    }

    static void take(HeartbeatStep step, NodeName voter, Message.TakeoverTell tell) {
        var takeover = step.takeovers.get(tell.question());
        if (takeover != null) {
            step.takeovers = Sorted.with(step.takeovers, tell.question(),
                    takeover.told(voter, tell, step.standings(), step.now));
        }
    }

    /** The open questions after a change of the voters. */
    static SortedMap<Long, TakeoverProgress> afterVoterChange(HeartbeatStep step, VoterList before) {
        var now = step.standings().list();
        if (now.version() == before.version()) {
            return step.takeovers;
        }
        var changed = new TreeMap<>(step.takeovers);
        changed.replaceAll((_, takeover) -> takeover.afterVoterChange(before, now));
        return Collections.unmodifiableSortedMap(changed);
    }

    static void settle(HeartbeatStep step) {
        if (step.takeovers.isEmpty()) {
            return;
        }
        for (var takeover : step.takeovers.values()) {
            ask(step, takeover);
        }
        for (var takeover : step.takeovers.values()) {
            long id = takeover.question().id();
            long clearedAt = takeover.clearedAt(step.standings());
            if (clearedAt != Majority.NONE && clearedAt <= step.now) {
                takeover.waiting().forEach(each -> step.tell(new MembershipEvent.TakeoverCleared(each)));
                step.takeovers = Sorted.without(step.takeovers, id);
            } else {
                step.wakeBy(clearedAt == Majority.NONE ? takeover.nextAskAt() : clearedAt);
            }
        }
    }

    /** Asks the voters that have not confirmed. Repeats until a majority has confirmed. */
    private static void ask(HeartbeatStep step, TakeoverProgress takeover) {
        if (step.now < takeover.nextAskAt() || takeover.clearedAt(step.standings()) != Majority.NONE) {
            return;
        }
        var question = takeover.question();
        step.takeovers = Sorted.with(step.takeovers, question.id(),
                takeover.askedAt(step.now, step.period()));
        for (var voter : step.standings().voters()) {
            if (!takeover.readyAt().has(voter)) {
                step.send(voter, new Message.TakeoverAsk(question.id(), question.owners()));
            }
        }
    }
}
