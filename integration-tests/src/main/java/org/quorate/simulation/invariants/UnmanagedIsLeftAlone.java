package org.quorate.simulation.invariants;

import java.util.EnumSet;
import java.util.Set;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.simulation.world.Harm;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.simulation.world.World;
import org.quorate.state.work.Work;

/**
 * Nothing that is unmanaged or in maintenance is paused, stopped, killed or started, nor is its node reset.
 */
public final class UnmanagedIsLeftAlone implements Invariant {

    private static final Set<Work.Task> CHANGES = EnumSet.of(Work.Task.START, Work.Task.STOP,
            Work.Task.PROMOTE,
            Work.Task.DEMOTE, Work.Task.MIGRATE_TO);

    @Override
    public void agreed(World world, Agreed entry) {
        var configuration = entry.before().configuration();
        for (var action : entry.newActions()) {
            require(!(action.work() instanceof Work.Run run && CHANGES.contains(run.task())
                    && Promise.isUnmanaged(configuration, run.resource())),
                    () -> action.work() + " is adopted for an unmanaged resource");
            require(!(action.work() instanceof Work.Fence
                    && OptionCatalog.isOn(configuration, "maintenance-mode")),
                    () -> action.work() + " is adopted in maintenance-mode");
        }
    }

    @Override
    public void harms(Machine machine, ResourceId resource, Harm harm) {
        require(!machine.promises().of(resource).equals(Promise.UNTOUCHED)
                || machine.world().excuses().isGivenAway(machine, resource),
                () -> "the unmanaged " + resource + " is " + harm + " on " + machine);
    }
}
