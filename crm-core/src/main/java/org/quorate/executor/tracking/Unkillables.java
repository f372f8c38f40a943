package org.quorate.executor.tracking;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.agent.NeedsReset;
import org.quorate.agent.Watchdog;
import org.quorate.agent.Watchdog.Arming;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;

/**
 * Tracks the active resources that only their agent or a machine reset stops for certain. The watchdog is
 * armed before the first one starts, and until the last one has stopped. Thread-safe.
 */
public final class Unkillables {

    /**
     * The watchdog, and the resources that need it.
     *
     * @param needs called with the resource id for each action; must be quick
     */
    public record Reliance(Watchdog watchdog, Function<String, NeedsReset> needs) {}

    private final Path notes;
    private final Set<String> up = new TreeSet<>();
    private volatile Optional<Reliance> reliance = Optional.empty();
    /** Empty until this daemon gives orders. The previous daemon's deadline stays in force until then. */
    private Optional<GuardOrders> orders = Optional.empty();

    /**
     *
     * @param notes has an empty file for each tracked resource, kept across daemon restarts
     */
    Unkillables(Path notes) throws IOException {
        this.notes = notes;
        GuardianNotes.list(notes).forEach(file -> up.add(file.getFileName().toString()));
    }

    public synchronized void relyOn(Reliance on) throws IOException {
        reliance = Optional.of(on);
        if (up.isEmpty()) {
            on.watchdog().disarm();
        }
    }

    /**
     * Call before an action. If the action needs the watchdog, blocks until it is armed.
     *
     * @throws IOException if it cannot be armed
     */
    void begins(AgentCall call) throws IOException {
        if (makes(call.action(), need(call.resource()))) {
            add(call.resource());
        }
    }

    private static boolean makes(AgentAction action, NeedsReset need) {
        return switch (need) {
            case NEVER -> false;
            case STARTED -> action == AgentAction.START || action == AgentAction.MIGRATE_FROM;
            case PROMOTED -> action == AgentAction.PROMOTE;
        };
    }

    /** Call after an action. Arms like {@link #begins} if a monitor found such a resource active. */
    void ended(AgentCall call, ExitCode code) throws IOException {
        var need = need(call.resource());
        if (call.action() == AgentAction.MONITOR && isUp(code, need)) {
            add(call.resource());
        } else if (isOver(call.action(), code, need)) {
            remove(call.resource());
        }
    }

    private static boolean isUp(ExitCode code, NeedsReset need) {
        return switch (need) {
            case NEVER -> false;
            case STARTED -> ResourceTraces.isActive(code);
            case PROMOTED -> ResourceTraces.isActive(code) && !isUnpromoted(code);
        };
    }

    private static boolean isOver(AgentAction action, ExitCode code, NeedsReset need) {
        boolean isDemoted = need == NeedsReset.PROMOTED && isUnpromoted(code);
        return switch (action) {
            case STOP -> code == ExitCode.OK;
            case DEMOTE -> isDemoted;
            case MONITOR -> code == ExitCode.NOT_RUNNING || isDemoted;
            case START, PROMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, RELOAD, RELOAD_AGENT, META_DATA,
                    VALIDATE_ALL ->
                false;
        };
    }

    private static boolean isUnpromoted(ExitCode code) {
        return code == ExitCode.OK || code == ExitCode.DEGRADED;
    }

    /** Moves the watchdog's deadline. Call it after the guardian has the orders. */
    public synchronized void follow(GuardOrders changed) throws IOException {
        boolean areHoldsNew = !orders.map(GuardOrders::holds).equals(Optional.of(changed.holds()));
        orders = Optional.of(changed);
        if (areHoldsNew) {
            review();
        }
        setDeadline();
    }

    /** The machine must be reset by the earliest deadline of the resources that are up. */
    private void setDeadline() {
        orders.ifPresent(now -> reliance.ifPresent(on -> on.watchdog().resetBy(earliestReset(now))));
    }

    private long earliestReset(GuardOrders now) {
        long earliest = Hold.NEVER;
        for (var resource : up) {
            var hold = now.holds().get(new ResourceId(resource));
            earliest = Math.min(earliest, hold == null ? Hold.NEVER : hold.resetAt(now.base()));
        }
        return earliest;
    }

    /** Drops the resources that no longer need a reset. */
    private void review() throws IOException {
        for (var resource : List.copyOf(up)) {
            if (need(resource) == NeedsReset.NEVER) {
                remove(resource);
            }
        }
    }

    private NeedsReset need(String resource) {
        return reliance.map(on -> on.needs().apply(resource)).orElse(NeedsReset.NEVER);
    }

    /**
     * Notes a resource as up, and blocks until the watchdog is armed.
     *
     * @throws IOException if it cannot be armed
     */
    public void add(String resource) throws IOException {
        var answer = new CompletableFuture<Arming>();
        boolean isNew;
        synchronized (this) {
            Files.writeString(notes.resolve(resource), "");
            isNew = up.add(resource);
            setDeadline();
            reliance.ifPresent(on -> on.watchdog().arm(answer::complete));
        }
        if (answer.join() instanceof Arming.Refused(var why)) {
            if (isNew) {
                remove(resource);
            }
            throw new IOException(why);
        }
    }

    private synchronized void remove(String resource) throws IOException {
        if (!up.contains(resource)) {
            return;
        }
        Files.deleteIfExists(notes.resolve(resource));
        up.remove(resource);
        if (up.isEmpty()) {
            reliance.ifPresent(on -> on.watchdog().disarm());
        }
        setDeadline();
    }
}
