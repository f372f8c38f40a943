package org.quorate.simulation.world;

import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.FaultEffect;

/** What the daemon and the guardian can do to a resource without its agent: kill, pause and thaw it. */
final class SimulatedProcesses {

    /** How often the kernel does not confirm a freeze in time. */
    private static final int UNCERTAIN_PERCENT = 5;

    private final Machine machine;
    private final World world;
    private final Services services;

    SimulatedProcesses(Machine machine) {
        this.machine = machine;
        this.world = machine.world();
        this.services = machine.services();
    }

    /** Kills the resource's processes and removes its addresses. An unkillable resource survives this. */
    void kill(ResourceId resource) {
        if (services.isFrozen(resource) || isKillable(resource)) {
            world.harms(machine, resource, Harm.KILLED);
        }
        end(resource);
    }

    private void end(ResourceId resource) {
        killAgents(resource);
        killIfPaused(resource);
        if (services.isActive(resource) && isKillable(resource)) {
            world.trace().add(machine, () -> "killed " + resource);
            world.happened(FaultEffect.SERVICE_DIED);
            services.die(resource);
        }
    }

    /** Kills a paused resource without thawing it. */
    void killIfPaused(ResourceId resource) {
        if (services.isPaused(resource)) {
            world.trace().add(machine, () -> "killed the paused " + resource);
            if (services.isFrozen(resource)) {
                world.happened(FaultEffect.KILLED_FROZEN);
            }
            services.die(resource);
        }
    }

    /** Returns whether the pause is certain. Otherwise the resource was killed. */
    boolean pause(ResourceId resource) {
        if (services.isPaused(resource)) {
            return true;
        }
        world.harms(machine, resource, Harm.PAUSED);
        killAgents(resource);
        if (!isKillable(resource) || !world.graces().canPause(machine.name())
                || world.dice().chance(UNCERTAIN_PERCENT)) {
            world.trace().add(machine, () -> "the pause of " + resource + " is not certain");
            world.happened(FaultEffect.PAUSE_UNCERTAIN);
            world.excuses().broke(machine, resource);
            end(resource);
            return false;
        }
        world.trace().add(machine, () -> "paused " + resource);
        world.happened(FaultEffect.PAUSED);
        services.pause(resource);
        return true;
    }

    void thaw(ResourceId resource) {
        if (services.isPaused(resource)) {
            world.thaws(machine, resource);
            world.happened(FaultEffect.THAWED);
            services.thaw(resource);
            world.trace().add(machine,
                    () -> (services.isActive(resource) ? "THAWED " : "nothing to thaw of ") + resource);
        }
    }

    boolean isKillable(ResourceId resource) {
        return !world.power().isUnkillable(resource) && !services.hasEscaped(resource);
    }

    /** Whether the resource has its exclusive role here, and killing would not end that. */
    boolean wouldOutlastKilling(ResourceId resource) {
        return !isKillable(resource) && services.owned().containsKey(resource);
    }

    private void killAgents(ResourceId resource) {
        services.runs().stream().filter(run -> run.resource().equals(resource))
                .forEach(SimulatedAgentRun::cutShort);
    }
}
