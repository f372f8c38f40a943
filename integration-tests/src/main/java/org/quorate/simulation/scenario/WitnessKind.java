package org.quorate.simulation.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.ResourceId;
import org.quorate.model.text.EnumWords;

/** What a simulated witness is made of. */
public enum WitnessKind {

    DISK(1), TWO_DISKS(2), THREE_DISKS(3), OBJECT(1);

    private final int copies;

    WitnessKind(int copies) {
        this.copies = copies;
    }

    public int copies() {
        return copies;
    }

    /** The name of its fence device. */
    public ResourceId device() {
        return new ResourceId("fence-by-" + EnumWords.word(this));
    }

    public static Optional<WitnessKind> among(List<ResourceId> devices) {
        return Stream.of(values()).filter(kind -> devices.contains(kind.device())).findFirst();
    }
}
