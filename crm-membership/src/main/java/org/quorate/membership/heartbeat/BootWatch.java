package org.quorate.membership.heartbeat;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import org.quorate.membership.BootTag;
import org.quorate.membership.NodeStanding;
import org.quorate.membership.Timings;

/**
 * Tells a reboot of one peer from a copy of its machine (docs/design/leases.md). A copy has the peer's keys,
 * address and machine id, and a new boot id. The only difference is that the boot which the log knows goes on
 * sending. Its datagrams arrive even when all replies go to the copy, so they count here without a challenge.
 */
final class BootWatch {

    /** The most lives, and the most copies, that are remembered. */
    private static final int MOST = 16;

    /** What to do with an authentic datagram. */
    enum Admission {
        ADMIT,
        /** Drop it. The boot that the log knows has not been silent for long enough. */
        HOLD,
        /** Drop it and object. Both boots are alive, or were. */
        REFUSE
    }

    /** A life has been heard from {@code since} to {@code last}, with no gap longer than D. */
    private record Heard(long sequence, long since, long last) {}

    private final LinkedHashMap<Long, Heard> lives = new LinkedHashMap<>();
    /** A copy has older data than its original, so it must not take its place when that one falls silent. */
    private final SequencedSet<BootTag> copies = new LinkedHashSet<>();

    /** @param known what the log says of the peer, as far as this node has applied it */
    Admission judge(long life, long sequence, Optional<NodeStanding> known, Timings timings, long now) {
        long detection = timings.failureDetection().toNanos();
        long since = note(life, sequence, detection, now).since();
        if (known.isEmpty() || !BootTag.ofLife(life).differsFrom(known.get().boot())) {
            return Admission.ADMIT;
        }
        var oldHeardAt = lastHeard(known.get().boot());
        // A last datagram of a machine that has really rebooted may be late, but not by a whole lease.
        if (oldHeardAt.isPresent() && oldHeardAt.getAsLong() - since > timings.lease().toNanos()
                && now - oldHeardAt.getAsLong() < 2 * detection) {
            copies.addLast(BootTag.ofLife(life));
            if (copies.size() > MOST) {
                copies.removeFirst();
            }
        }
        if (copies.contains(BootTag.ofLife(life))) {
            return Admission.REFUSE;
        }
        // An earlier silence may have been the network's. Only hearing the new boot shows that it works.
        boolean isTooEarly = known.get().keepsData() && now - since < 2 * detection;
        return isTooEarly || (oldHeardAt.isPresent() && now - oldHeardAt.getAsLong() < 2 * detection)
                ? Admission.HOLD
                : Admission.ADMIT;
    }

    /** A datagram that is duplicated or replayed is no sign of life. */
    private Heard note(long life, long sequence, long detection, long now) {
        var before = lives.get(life);
        if (before != null && sequence <= before.sequence()) {
            return before;
        }
        var heard = new Heard(sequence,
                before == null || now - before.last() > detection ? now : before.since(), now);
        lives.putLast(life, heard);
        if (lives.size() > MOST) {
            lives.pollFirstEntry();
        }
        return heard;
    }

    private OptionalLong lastHeard(BootTag boot) {
        return lives.entrySet().stream().filter(each -> BootTag.ofLife(each.getKey()).equals(boot))
                .mapToLong(each -> each.getValue().last()).max();
    }
}
