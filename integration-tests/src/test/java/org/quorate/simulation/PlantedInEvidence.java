package org.quorate.simulation;

import java.util.List;
import org.quorate.simulation.world.Seams;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** Bugs in the rules that look at evidence before they believe a boot id or a fence device. */
final class PlantedInEvidence {

    private PlantedInEvidence() {}

    /** A join with a new boot id frees everything at once. */
    static final class NewBootEndsAllTerms extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var applied = super.apply(before, index, command);
            return new Applied(applied.state().with(applied.state().evidence().withFormerOwners(List.of())),
                    applied.outcome(), applied.weight());
        }
    }

    /** A device's "off" is believed, whatever it has said of the living node. */
    static final class AnyOffCounts extends Seams {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            return command instanceof Command.PlugSeen
                    ? Applied.noted(before.withPosition(before.position().at(index)))
                    : super.apply(before, index, command);
        }

        @Override
        public boolean offNeedsNoOn() {
            return true;
        }
    }
}
