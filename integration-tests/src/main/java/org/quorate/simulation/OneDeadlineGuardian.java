package org.quorate.simulation;

import org.quorate.node.NodeEffect.GuardUntil;

/**
 * Simulates the guardian. It polls a deadline. When that passes, it kills the daemon and then the at-most-one
 * resources.
 */
final class OneDeadlineGuardian {

    /** Marks a deadline inherited from an earlier life. The current daemon is not killed for it. */
    static final int NOBODY = 0;
    /** How late the guardian may wake up after the deadline, because of its clock's resolution. */
    private static final long LATE = 3_000_000L;
    /** The polling interval: the longest time until the guardian notices a new or earlier deadline. */
    private static final long WAIT = 50_000_000L;
    private static final long KILLING = 5_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    private final Machine machine;
    private long deadline = GuardUntil.NOTHING;
    private int responsible = NOBODY;
    private long wakesBy;
    private long wakesAt = NEVER;
    private int wake;
    private int installed;

    OneDeadlineGuardian(Machine machine) {
        this.machine = machine;
    }

    /** The deadline in the machine's boottime, or {@link GuardUntil#NOTHING}. */
    long deadline() {
        return deadline;
    }

    void until(long boot, int life) {
        if (!machine.world().power().isGuarded(machine.name())) {
            return;
        }
        boolean isSooner = boot != GuardUntil.NOTHING && boot < deadline;
        if (deadline == GuardUntil.NOTHING || isSooner) {
            wakesBy = machine.world().agenda().now() + machine.world().dice().between(0, WAIT);
        }
        deadline = boot;
        responsible = life;
        schedule();
    }

    /** A new daemon inherits the deadline, but is not killed for it. An expired one is enforced first. */
    void inherit() {
        responsible = NOBODY;
        if (deadline != GuardUntil.NOTHING && machine.clock().boot() >= deadline) {
            deadline = GuardUntil.NOTHING;
            machine.killGuarded();
        }
    }

    /** Clears the guardian's state on a power loss. */
    void forget() {
        deadline = GuardUntil.NOTHING;
        installed++;
        wake++;
        wakesAt = NEVER;
    }

    private void schedule() {
        if (deadline == GuardUntil.NOTHING) {
            return;
        }
        long at = Math.max(machine.clock().worldAt(deadline), wakesBy);
        if (wakesAt <= at) {
            return;
        }
        int mine = ++wake;
        wakesAt = at;
        machine.world().agenda().at(at + machine.world().dice().between(0, LATE), () -> {
            if (mine == wake) {
                wakesAt = NEVER;
                look();
            }
        });
    }

    private void look() {
        if (deadline == GuardUntil.NOTHING) {
            return;
        }
        if (machine.clock().boot() < deadline) {
            schedule();
            return;
        }
        machine.world().trace().add(machine, () -> "guardian: the deadline has passed");
        machine.world().happened(FaultEffect.GUARDIAN_KILLED);
        deadline = GuardUntil.NOTHING;
        if (responsible != NOBODY && !machine.world().seams().guardianSparesTheDaemon()) {
            machine.killDaemon(responsible);
        }
        int mine = installed;
        machine.world().agenda().in(machine.world().dice().between(0, KILLING), () -> {
            if (mine == installed) {
                machine.killGuarded();
            }
        });
    }
}
