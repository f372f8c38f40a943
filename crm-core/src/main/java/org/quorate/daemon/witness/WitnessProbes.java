package org.quorate.daemon.witness;

import java.io.IOException;
import java.util.Optional;
import org.quorate.agent.WitnessProbe;
import org.quorate.agent.WitnessSettings;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Printable;
import org.quorate.witness.WitnessEffect.Upkeep;
import org.quorate.witness.WitnessReading;

/** Takes this node's steps of {@code crm cluster witness add}. Thread-safe. */
public final class WitnessProbes {

    private final WitnessStores stores;
    private Optional<Begun> begun = Optional.empty();

    /** The store of the last command remembers what to take back. */
    private record Begun(String id, WitnessStore store) {}

    public WitnessProbes(WitnessStores stores) {
        this.stores = stores;
    }

    /** Returns why the step has failed, if it has. */
    public synchronized Optional<String> take(WitnessProbe probe) {
        try (var store = store(probe)) {
            switch (probe.step()) {
                case INSPECT -> store.inspect(probe);
                case PREPARE -> store.prepare(probe);
                case SIGN -> store.prove();
                case CONFIRM -> confirm(store.read(Upkeep.NONE), probe);
                case UNDO -> store.undo();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Printable.line(String.valueOf(e.getMessage())));
        }
    }

    private WitnessStore store(WitnessProbe probe) throws IOException {
        if (begun.filter(last -> last.id().equals(probe.id())).isEmpty()) {
            begun = Optional.of(new Begun(probe.id(), stores.open(probe.device())));
        }
        return begun.orElseThrow().store();
    }

    private static void confirm(WitnessReading reading, WitnessProbe probe) throws IOException {
        if (!reading.fault().isEmpty()) {
            throw new IOException(reading.fault());
        }
        int copies = Math.max(1, WitnessSettings.disks(probe.device()).size());
        for (var node : probe.boots().entrySet()) {
            if (reading.signedBy(new NodeName(node.getKey()), node.getValue()).size() < copies) {
                throw new IOException(WitnessSettings.place(probe.device()) + ": lacks what " + node.getKey()
                        + " has written, so it is another disk or store there");
            }
        }
    }
}
