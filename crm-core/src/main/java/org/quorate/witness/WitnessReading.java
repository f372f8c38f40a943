package org.quorate.witness;

import java.time.Duration;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Printable;
import org.quorate.state.WitnessTerms;

/**
 * What one read of the witness has found. A disk that has failed, or is another cluster's, adds no mailbox.
 *
 * @param needed how many disks must answer
 * @param timeout how long a clean read of this witness lasts
 * @param version the condition for the next write to an object; empty for disks
 * @param fault what has gone wrong; empty if nothing has
 */
public record WitnessReading(List<Mailbox> mailboxes, int needed, Duration timeout, String version,
        String fault) {

    /** The timeout, unless a disk's header has a longer one. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MOST_CHARACTERS = 600;

    public WitnessReading {
        mailboxes = List.copyOf(mailboxes);
        fault = Printable.line(fault.substring(0, Math.min(fault.length(), MOST_CHARACTERS)));
    }

    /**
     * A mailbox that a node has signed with the id of its boot. Whoever sees that signature reads the same
     * disk, and no copy of it.
     *
     * @param id names the disk and the slot, or the object
     */
    public record Mailbox(NodeName node, String boot, String id, Mail mail) {}

    public static WitnessReading failed(String why) {
        return new WitnessReading(List.of(), 1, TIMEOUT, "", why);
    }

    public List<Mailbox> signedBy(NodeName node, String boot) {
        return mailboxes.stream().filter(box -> box.node().equals(node) && box.boot().equals(boot)).toList();
    }

    /** The mailboxes in which the node has promised to look. */
    List<Mailbox> of(NodeName node, WitnessTerms terms) {
        return signedBy(node, terms.boot()).stream().filter(box -> terms.mailboxes().contains(box.id()))
                .toList();
    }
}
