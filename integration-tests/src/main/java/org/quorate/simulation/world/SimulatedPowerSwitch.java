package org.quorate.simulation.world;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.Trouble.SwitchFault;

/**
 * The power switch behind the fence devices. A reported success is always true: the machine was powered off
 * after the request, unless the device is {@link FencingSetup#UNREAD_DISK} or
 * {@link FencingSetup#WRONG_PLUG}. Everything else can go wrong.
 */
final class SimulatedPowerSwitch {

    private static final long STATUS_TAKES = 30_000_000L;

    private final Set<String> calledOn = new HashSet<>();
    private final World world;
    private final Dice dice;
    private final Map<ResourceId, Map<SwitchFault, Integer>> faults = new HashMap<>();

    SimulatedPowerSwitch(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    void addFault(ResourceId device, SwitchFault fault) {
        faults.computeIfAbsent(device, _ -> new EnumMap<>(SwitchFault.class)).merge(fault, 1, Integer::sum);
    }

    void mend(ResourceId device, SwitchFault fault) {
        faults.getOrDefault(device, new EnumMap<>(SwitchFault.class))
                .computeIfPresent(fault, (_, count) -> count > 1 ? count - 1 : null);
    }

    /** Power-cycles a machine and reports the outcome once. */
    void reboot(ResourceId device, Machine target, Duration timeout, Consumer<AgentOutcome> told) {
        request(device, target, timeout, told, () -> turnOn(target));
    }

    /** Turns a machine off, and reports the outcome once. */
    void turnOff(ResourceId device, Machine target, Duration timeout, Consumer<AgentOutcome> told) {
        if (world.seams().devicesAnswerEarly()) {
            answer(0, timeout.toNanos(), told);
        }
        request(device, target, timeout, told, () -> {});
    }

    /**
     * Calls back if the target is off now. A faulty device is so late that the target may be back by then.
     */
    void askPower(FenceOrder question, Runnable ifOff) {
        var target = world.machine(new NodeName(question.target()));
        var device = new ResourceId(question.devices().getFirst().id());
        if (!target.isPowered()) {
            world.trace().add(device, () -> "finds " + target + " off");
            world.foundOff(target);
            world.agenda().in(dice.millis(20, faults.getOrDefault(device, Map.of()).isEmpty() ? 200 : 8500),
                    ifOff);
        }
    }

    /** Answers a question of the {@code PlugChecks}. It draws no random number, and has no faults. */
    void status(FenceOrder question, Consumer<FenceOutcome> told) {
        boolean isOn = isOn(question);
        world.agenda().in(STATUS_TAKES,
                () -> told.accept(isOn ? new FenceOutcome.Done("") : new FenceOutcome.IsOff()));
    }

    /** Whether the order fails as in {@code ProcessFenceRunner}: its device owes an "on", and says "off". */
    boolean lacksProof(FenceOrder order) {
        return !order.unproved().isEmpty() && !isOn(order) && !calledOn.contains(outlet(order))
                && !world.seams().offNeedsNoOn();
    }

    private boolean isOn(FenceOrder order) {
        boolean isOn = !order.devices().getFirst().id().equals(FencingSetup.WRONG_PLUG.value())
                && world.machine(new NodeName(order.target())).isPowered();
        if (isOn) {
            calledOn.add(outlet(order));
        }
        return isOn;
    }

    private static String outlet(FenceOrder order) {
        return order.devices().getFirst().id() + " " + order.target();
    }

    void turnOn(Machine target) {
        world.agenda().in(dice.millis(200, 1200), target::boot);
    }

    private void request(ResourceId device, Machine target, Duration timeout, Consumer<AgentOutcome> told,
            Runnable whenOff) {
        long limit = timeout.toNanos();
        var shown = faults.getOrDefault(device, Map.of()).keySet().stream().findFirst();
        world.trace().add(device, () -> "is to fence " + target + shown.map(f -> ", " + f).orElse(""));
        if (device.equals(FencingSetup.UNREAD_DISK) || device.equals(FencingSetup.WRONG_PLUG)) {
            answer(dice.millis(20, 200), limit, told);
            return;
        }
        if (shown.isEmpty()) {
            long acts = dice.millis(20, 200);
            act(target, acts, whenOff);
            answer(acts + dice.millis(5, 100), limit, told);
            return;
        }
        world.happened(shown.get());
        switch (shown.get()) {
            case FAILS -> world.agenda().in(dice.millis(20, 500),
                    () -> told.accept(new AgentOutcome.Exited(ExitCode.ERROR, "cannot", "")));
            case REQUEST_LOST -> answer(Long.MAX_VALUE, limit, told);
            case ANSWER_LOST -> {
                act(target, dice.millis(20, 200), whenOff);
                answer(Long.MAX_VALUE, limit, told);
            }
            case ANSWERS_LATE -> {
                act(target, dice.millis(20, 200), whenOff);
                answer(dice.millis(2500, 8500), limit, told);
            }
            case SLOW -> {
                long acts = dice.millis(500, 12_000);
                act(target, acts, whenOff);
                answer(acts + dice.millis(5, 100), limit, told);
            }
        }
    }

    private void answer(long after, long limit, Consumer<AgentOutcome> told) {
        world.agenda().in(Math.min(after, limit), () -> told.accept(after <= limit
                ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                : new AgentOutcome.TimedOut(Duration.ofNanos(limit), "")));
    }

    private void act(Machine target, long after, Runnable whenOff) {
        world.agenda().in(after, () -> {
            world.trace().add(target, () -> "is switched off");
            target.crash();
            whenOff.run();
        });
    }
}
