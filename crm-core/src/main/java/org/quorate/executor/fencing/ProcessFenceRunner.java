package org.quorate.executor.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.agent.FenceRequest;
import org.quorate.agent.FenceRunner;
import org.quorate.executor.launch.AgentRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs fence agents as processes, after the delays set by {@code pcmk_*} parameters. */
public final class ProcessFenceRunner implements FenceRunner {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessFenceRunner.class);
    /** The limit of pending requests. */
    private static final int MOST = 1000;

    /** How long a reset may take to happen after a device has accepted it. No agent looks whether it has. */
    private static final Duration RESET_FOLLOWS = Duration.ofSeconds(5);

    /** These agents call a guest off that is only suspended, and then skip their {@code off}. */
    private static final Set<String> SUSPENDING = Set.of("fence_virsh", "fence_vmware", "fence_vmware_rest",
            "fence_vmware_soap", "fence_vmware_vcloud");

    private final FenceAttempts attempts;
    private final Unfencing unfencing;
    private final HostChecks hosts;
    private final BiConsumer<Long, FenceOutcome> report;
    private final Map<Long, AgentRun> open = new ConcurrentHashMap<>();

    /** The tickets of the open orders that only ask for a target's power. */
    private final Set<Long> questions = ConcurrentHashMap.newKeySet();

    /**
     * The devices and targets for which this daemon has heard "on". If the answer to a shot is lost, the
     * next attempt finds the target off, and the log may not have that "on".
     */
    private final Set<Outlet> calledOn = ConcurrentHashMap.newKeySet();

    private record Outlet(FenceDevice device, String target) {}

    public ProcessFenceRunner(FenceAttempts attempts, Unfencing unfencing,
            BiConsumer<Long, FenceOutcome> report) {
        this.attempts = attempts;
        this.unfencing = unfencing;
        this.hosts = new HostChecks(attempts);
        this.report = report;
    }

    @Override
    public void fence(long ticket, FenceOrder order) {
        var run = new AgentRun();
        if (open.putIfAbsent(ticket, run) != null) {
            throw new IllegalStateException("ticket " + ticket + " is open already");
        }
        if (open.size() > MOST) {
            finish(ticket, new FenceOutcome.Failed(MOST + " requests are open already", ""));
            return;
        }
        if (order.action() == FenceAction.STATUS) {
            ask(ticket, order, run);
            return;
        }
        // A device may allow only one session, and a fencing must not wait for a mere question.
        questions.forEach(this::cancel);
        Thread.ofVirtual().name("fence-" + order.target()).start(() -> {
            var with = order.devices().stream().map(FenceDevice::id).collect(Collectors.joining(","));
            LOG.info("fencing begins target={} action={} with={}", order.target(), order.action().word(),
                    with);
            var outcome = perform(order, run);
            if (outcome instanceof FenceOutcome.Done) {
                LOG.info("fenced target={} with={}", order.target(), with);
            } else {
                LOG.warn("not fenced target={} with={} outcome={}", order.target(), with,
                        FenceAttempts.words(outcome));
            }
            finish(ticket, outcome);
        });
    }

    private void ask(long ticket, FenceOrder order, AgentRun run) {
        questions.add(ticket);
        Thread.ofVirtual().name("power-" + order.target()).start(() -> {
            var outcome = perform(order, run);
            LOG.info("asked for the power target={} off={} with={}", order.target(),
                    outcome instanceof FenceOutcome.IsOff, order.devices().getFirst().id());
            questions.remove(ticket);
            finish(ticket, outcome);
        });
    }

    @Override
    public void cancel(long ticket) {
        var run = open.get(ticket);
        if (run != null) {
            run.cancel();
        }
    }

    public void cancelAll() {
        open.values().forEach(AgentRun::cancel);
    }

    private void finish(long ticket, FenceOutcome outcome) {
        open.remove(ticket);
        report.accept(ticket, outcome);
    }

    /** A device with its agent's metadata. */
    private record Part(FenceDevice device, AgentMetadata metadata) {

        /** The agent is assumed to support any action that {@code pcmk_reboot_action} names. */
        boolean canReboot() {
            return metadata.supports(FenceAction.REBOOT)
                    || device.parameter("pcmk_reboot_action").isPresent();
        }

        /**
         * Whether the device turns a node back on after turning it off. An unfencing device must not: it
         * would restore access to a node that is still running.
         */
        boolean turnsOnAgain() {
            return metadata.supports(FenceAction.ON) && !metadata.isUnfencing()
                    && device.parameter("provides").isEmpty()
                    && !device.parameter("pcmk_reboot_action").equals(Optional.of("off"));
        }
    }

    /**
     * With several devices, such as two power supplies, a reboot first turns all of them off in order, and
     * then all on. The same applies to a single device that cannot reboot (Pacemaker Explained, "Fencing").
     */
    private FenceOutcome perform(FenceOrder order, AgentRun run) {
        var parts = new ArrayList<Part>();
        for (var device : order.devices()) {
            switch (attempts.metadata(device)) {
                case Lookup.Unknown(var why) -> {
                    return new FenceOutcome.NotInstalled(why);
                }
                case Lookup.Unreadable(var why) -> {
                    return new FenceOutcome.Failed(why, "");
                }
                case Lookup.Found(var metadata) -> parts.add(new Part(device, metadata));
            }
        }
        if (order.action() == FenceAction.STATUS && !parts.stream().allMatch(this::tellsPower)) {
            return new FenceOutcome.NoStatus();
        }
        // A switch may cut the target off although it cannot admit this node, so the shot is tried anyway.
        order.shooter().flatMap(by -> unfencing.refusal(by.node(), by.admission(), order.timeout(), run))
                .ifPresent(why -> LOG.warn("the fencing of {} may fail: {}", order.target(), why));
        for (var part : parts) {
            var refusal = hosts.refusal(order.call(part.device(), order.action()), part.metadata(), run)
                    .or(() -> lackOfProof(order, part, run));
            if (refusal.isPresent()) {
                return new FenceOutcome.Failed(refusal.get(), "");
            }
        }
        if (!run.pause(order.delay())) {
            return new FenceOutcome.Failed("cancelled", "");
        }
        if (order.action() == FenceAction.OFF || order.action() == FenceAction.REBOOT) {
            parts.forEach(part -> wakeIfSuspended(order, part, run));
        }
        boolean isCycle = order.action() == FenceAction.REBOOT
                && (parts.size() > 1 || !parts.getFirst().canReboot());
        var outcome = each(order, parts, isCycle ? FenceAction.OFF : order.action(), run);
        if (isCycle && outcome instanceof FenceOutcome.Done) {
            turnOnAgain(order, parts, run);
        }
        boolean isOnlyAccepted = outcome instanceof FenceOutcome.Done && order.action() == FenceAction.REBOOT
                && !isCycle && (attempts.isPlugin(parts.getFirst().metadata())
                        || FenceRequest.onlyRequestsReset(parts.getFirst().device()));
        return isOnlyAccepted && !run.pause(RESET_FOLLOWS)
                ? new FenceOutcome.Failed("cancelled", "")
                : outcome;
    }

    /**
     * A suspended guest would be a second owner when it resumes, which the {@code on} of a reboot even
     * causes. So it is woken while it is still the only owner, and the shot that follows really ends it. A
     * guest that cannot be woken, as on a dead host, is taken to be off.
     */
    private void wakeIfSuspended(FenceOrder order, Part part, AgentRun run) {
        if (SUSPENDING.contains(part.device().agent())
                && each(order, List.of(part), FenceAction.STATUS, run) instanceof FenceOutcome.IsOff) {
            LOG.info("turning a guest on that may be suspended device={} target={}", part.device().id(),
                    order.target());
            var _ = each(order, List.of(part), FenceAction.ON, run);
        }
    }

    /** A plugin's status is that of the device, and a fabric device's is that of a port or a key. */
    private boolean tellsPower(Part part) {
        return part.metadata().supports(FenceAction.STATUS) && !part.metadata().isUnfencing()
                && !attempts.isPlugin(part.metadata());
    }

    /** Asks a device that has never called the target on. Empty if its "off" will mean that target. */
    private Optional<String> lackOfProof(FenceOrder order, Part part, AgentRun run) {
        var device = part.device();
        if (!order.unproved().contains(device.id()) || !tellsPower(part)
                || calledOn.contains(new Outlet(device, order.target()))) {
            return Optional.empty();
        }
        var status = each(order, List.of(part), FenceAction.STATUS, run);
        var advice = status instanceof FenceOutcome.IsOff
                ? "it calls " + device.alias(order.target()) + " off, which may be another outlet"
                : "its status has failed: " + FenceAttempts.words(status);
        return status instanceof FenceOutcome.Done
                ? Optional.empty()
                : Optional.of("device " + device.id() + " has never called " + order.target() + " on, and "
                        + advice + "; if you see that the machine is off, type: crm node confirm-dead "
                        + order.target());
    }

    /** The last device's outcome, or that of the first one that fails or reports its target as on. */
    private FenceOutcome each(FenceOrder order, List<Part> parts, FenceAction action, AgentRun run) {
        FenceOutcome outcome = new FenceOutcome.Failed("no device", "");
        for (var part : parts) {
            var call = order.call(part.device(), action);
            var delay = action == FenceAction.OFF || action == FenceAction.REBOOT
                    ? FenceTimes.delay(call, RandomGenerator.getDefault())
                    : Duration.ZERO;
            if (delay.isPositive()) {
                LOG.info("fencing waits device={} target={} ms={}", part.device().id(), order.target(),
                        delay.toMillis());
            }
            outcome = run.pause(delay)
                    ? attempts.run(call, part.metadata(), run)
                    : new FenceOutcome.Failed("cancelled", "");
            if (action == FenceAction.STATUS && outcome instanceof FenceOutcome.Done) {
                if (calledOn.size() >= MOST) {
                    calledOn.clear();
                }
                calledOn.add(new Outlet(part.device(), order.target()));
            }
            if (!(action == FenceAction.STATUS
                    ? outcome instanceof FenceOutcome.IsOff
                    : outcome instanceof FenceOutcome.Done)) {
                return outcome;
            }
        }
        return outcome;
    }

    /** A failure here is only logged: a node that stays off is fenced. */
    private void turnOnAgain(FenceOrder order, List<Part> parts, AgentRun run) {
        for (var part : parts) {
            if (part.turnsOnAgain()) {
                var on = attempts.run(order.call(part.device(), FenceAction.ON), part.metadata(), run);
                if (!(on instanceof FenceOutcome.Done)) {
                    LOG.warn("target is off, but did not come on again device={} target={} outcome={}",
                            part.device().id(), order.target(), FenceAttempts.words(on));
                }
            }
        }
    }
}
