package org.quorate.simulation.world;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.membership.NodeName;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.witness.Mail;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessReading;

/**
 * What one disk of a witness holds, or its object.
 *
 * @param version counts the writes to an object; it stays 0 where writes have no condition
 */
public record WitnessCopy(String id, Map<NodeName, WitnessReading.Mailbox> mailboxes, int version) {

    public static List<WitnessCopy> blank(WitnessKind kind, Seams seams) {
        return IntStream.range(0, kind.copies()).mapToObj(number -> new WitnessCopy("copy " + number,
                Map.of(), kind == WitnessKind.OBJECT && !seams.storeIgnoresConditions() ? 1 : 0)).toList();
    }

    /** What a node makes of the copies that have answered. */
    public static WitnessReading reading(WitnessKind kind, List<WitnessCopy> answered) {
        return new WitnessReading(
                answered.stream().flatMap(copy -> copy.mailboxes.values().stream()).toList(),
                (kind.copies() + 1) / 2, WitnessReading.TIMEOUT,
                answered.isEmpty() ? "" : Integer.toString(answered.getFirst().version),
                answered.size() < kind.copies() ? "no answer" : "");
    }

    /** After that node's read or write has arrived. */
    public WitnessCopy after(WitnessEffect request, WitnessInputs.Self by) {
        if (request instanceof WitnessEffect.Write(var target, var pill, var condition)) {
            var box = mailboxes.get(target);
            return box != null && condition.equals(Integer.toString(version))
                    ? with(target, box.boot(), pill)
                    : this;
        }
        var own = mailboxes.get(by.node());
        return request instanceof WitnessEffect.Read(_, var upkeep) && upkeep != WitnessEffect.Upkeep.NONE
                && (own == null || !own.boot().equals(by.boot()))
                        ? with(by.node(), by.boot(), own == null ? new Mail.Empty() : own.mail())
                        : this;
    }

    private WitnessCopy with(NodeName node, String boot, Mail mail) {
        var changed = new TreeMap<>(mailboxes);
        changed.put(node, new WitnessReading.Mailbox(node, boot, id, mail));
        return new WitnessCopy(id, changed, version == 0 ? 0 : version + 1);
    }
}
