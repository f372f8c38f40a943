package org.quorate.simulation.witness;

import static org.quorate.simulation.witness.WitnessLog.AT;
import static org.quorate.simulation.witness.WitnessLog.NODES;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.quorate.agent.FenceOutcome;
import org.quorate.decision.Scheduler;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.simulation.witness.WitnessCase.Chance;
import org.quorate.simulation.witness.WitnessScene.Side;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.WitnessCopy;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.work.Work;
import org.quorate.witness.Duty;
import org.quorate.witness.Leases;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEvent;
import org.quorate.witness.WitnessState;

/**
 * Generates the next steps of the search. The product's controller and log decide, and each machine lives as
 * long as its watchdog lets it.
 */
record WitnessMoves(WitnessCase searched, Seams seams) {

    record Move(String what, WitnessScene scene) {}

    /** Both nodes have submitted, and have a lease. */
    WitnessScene beginning() {
        var log = WitnessLog.of(searched, seams);
        var side = new Side(WitnessState.initial(Optional.empty(), 0), log, 0, Long.MAX_VALUE, List.of(),
                Optional.empty());
        var scene = new WitnessScene(0, log, List.of(side, side), WitnessCopy.blank(searched.kind(), seams),
                List.of(), searched.allowed(), "");
        for (int node = 0; node < 2; node++) {
            scene = looked(scene, node);
            scene = performed(scene, node, scene.sides().get(node).open().getFirst(), 0, false);
            scene = agreed(scene, node, (WitnessEffect.Report) scene.sides().get(node).open().getFirst());
        }
        return caughtUp(caughtUp(scene, 0), 1);
    }

    List<Move> of(WitnessScene scene) {
        var moves = new ArrayList<Move>();
        if (scene.tick() < searched.ticks()) {
            moves.add(new Move("time passes", looked(looked(scene.later(), 0), 1)));
        }
        for (var late : scene.late()) {
            var copies = new ArrayList<>(scene.copies());
            copies.set(late.copy(),
                    copies.get(late.copy()).after(late.write(), scene.log().inputs(0).self()));
            moves.add(new Move("an old write lands",
                    scene.with(copies, scene.late().stream().filter(other -> !other.equals(late)).toList())));
        }
        IntStream.range(0, 2).filter(scene::isUp)
                .forEach(node -> new OfNode(this, scene, node, moves).addAll());
        return moves;
    }

    /** The steps of one node. */
    private record OfNode(WitnessMoves rules, WitnessScene scene, int node, List<Move> moves) {

        private Side side() {
            return scene.sides().get(node);
        }

        private void add(String what, WitnessScene after) {
            moves.add(new Move(NODES.get(node) + " " + what, after));
        }

        private void add(Chance chance, String what, Supplier<WitnessScene> after) {
            if (scene.left().contains(chance)) {
                add(what, after.get().spending(chance));
            }
        }

        /** A node of a pair closes its replica while it fences. */
        private boolean mayCommit() {
            return rules.searched.hasArbiter() || (scene.isUp(1 - node)
                    && scene.sides().stream().allMatch(side -> side.own().attempts().isEmpty()));
        }

        void addAll() {
            var side = side();
            var name = NODES.get(node);
            var status = Objects.requireNonNull(scene.log().state().nodes().get(name));
            side.open().forEach(this::answers);
            side.answer()
                    .ifPresent(reading -> add("gets its late answer",
                            rules.told(scene.with(node, side.without(_ -> false, Optional.empty())), node,
                                    new WitnessEvent.Found(reading))));
            if (!side.applied().equals(scene.log())) {
                add("applies the log", rules.caughtUp(scene, node));
            }
            if (status.isMember() && scene.isUp(1 - node) && side.leaseAt() < scene.now()) {
                add(Chance.LEASE, "gets a lease", () -> rules
                        .looked(scene.with(node, side.with(side.own(), side.applied(), scene.now())), node));
            }
            side.own().attempts().forEach(attempt -> add(Chance.GIVING_UP, "gives up",
                    () -> rules.told(scene, node, new WitnessEvent.Cancelled(attempt.ticket()))));
            if (side.own().attempts().isEmpty() && scene.left().contains(Chance.SHOT)) {
                shoots();
            }
            add(Chance.CRASH, "gets a new daemon", () -> rules.looked(scene.with(node,
                    side.without(effect -> !(effect instanceof WitnessEffect.Report), Optional.empty())
                            .with(WitnessState.initial(side.own().duty(), scene.now()), side.applied(),
                                    side.leaseAt())),
                    node));
            if (mayCommit() && status.presence() != Presence.MEMBER) {
                add(Chance.ENTRY, "joins", () -> scene.with(scene.log().joined(name)));
            } else if (mayCommit() && node == 0) {
                add(Chance.MAINTENANCE, "goes into maintenance",
                        () -> scene.with(scene.log().with(name, "maintenance")));
                add(Chance.PLANNED_RESTART, "announces a restart",
                        () -> scene.with(scene.log().then(new Command.NodeRestarting(name,
                                status.incarnation(), Command.NodeRestarting.WINDOW, AT))));
            }
        }

        private void shoots() {
            var peer = NODES.get(1 - node);
            if (!rules.searched.hasArbiter()) {
                WitnessOrder.inPair(scene.log().since(side().applied()), peer)
                        .ifPresent(order -> shoots(scene, order));
                return;
            }
            var asked = scene.log().with(peer, "terminate");
            var transition = Scheduler.schedule(asked.state(), AT).transition();
            var adopted = rules.caughtUp(scene.with(asked.then(new Command.AdoptTransition(transition, AT))),
                    node);
            for (var action : transition.actions()) {
                if (action.work() instanceof Work.Fence fence) {
                    WitnessOrder.of(adopted.log().state(), fence).ifPresent(order -> shoots(adopted, order));
                }
            }
        }

        private void shoots(WitnessScene from, WitnessOrder order) {
            add(Chance.SHOT, "begins to fence", () -> rules.told(from, node,
                    new WitnessEvent.Ordered(Collections.frequency(scene.left(), Chance.SHOT), order)));
        }

        private void answers(WitnessEffect request) {
            switch (request) {
                case WitnessEffect.Report report -> {
                    if (mayCommit()) {
                        add(Chance.ENTRY, "has its report agreed", () -> agreed(scene, node, report));
                    }
                }
                case WitnessEffect.Ask(var question) -> {
                    if (scene.now() >= scene.sides().get(1 - node).leaseAt()
                            + question.leastAge().toNanos()) {
                        add("is cleared by the voters",
                                rules.told(scene.with(node, side().without(request::equals, side().answer())),
                                        node, new WitnessEvent.Cleared(question.id())));
                    }
                }
                default -> {
                    var verb = request instanceof WitnessEffect.Read ? "reads" : "writes";
                    add(verb, rules.performed(scene, node, request, 0, false));
                    IntStream.range(1, 1 << scene.copies().size())
                            .forEach(failing -> add(Chance.FAILURE, verb + " with a failure",
                                    () -> rules.performed(scene, node, request, failing, false)));
                    if (request instanceof WitnessEffect.Read) {
                        add(Chance.DELAY, "reads, and awaits the answer",
                                () -> rules.performed(scene, node, request, 0, true));
                    }
                }
            }
        }
    }

    /** @param failing one bit for each copy */
    private WitnessScene performed(WitnessScene scene, int node, WitnessEffect request, int failing,
            boolean isDelayed) {
        var copies = new ArrayList<>(scene.copies());
        var late = new ArrayList<>(scene.late());
        var answered = new ArrayList<WitnessCopy>();
        for (int copy = 0; copy < copies.size(); copy++) {
            if ((failing & (1 << copy)) == 0) {
                copies.set(copy, copies.get(copy).after(request, scene.log().inputs(node).self()));
                answered.add(copies.get(copy));
            } else if (request instanceof WitnessEffect.Write) {
                late.add(new WitnessScene.LateWrite(copy, request));
            }
        }
        var reading = WitnessCopy.reading(searched.kind(), answered);
        var after = scene.with(copies, late).with(node, scene.sides().get(node).without(request::equals,
                Optional.of(reading).filter(_ -> isDelayed)));
        return isDelayed
                ? after
                : told(after, node,
                        request instanceof WitnessEffect.Read
                                ? new WitnessEvent.Found(reading)
                                : new WitnessEvent.Wrote());
    }

    private static WitnessScene agreed(WitnessScene scene, int node, WitnessEffect.Report report) {
        var side = scene.sides().get(node);
        return scene.with(node, side.without(report::equals, side.answer())).with(scene.log().then(
                new Command.WitnessReported(NODES.get(node), report.incarnation(), report.standing(), AT)));
    }

    private WitnessScene caughtUp(WitnessScene scene, int node) {
        var side = scene.sides().get(node);
        return looked(scene.with(node, side.with(side.own(), scene.log(), side.leaseAt())), node);
    }

    /** All machines that have been reset are alike. */
    private WitnessScene looked(WitnessScene scene, int node) {
        return scene.isUp(node)
                ? told(scene, node, new WitnessEvent.Looked())
                : scene.with(node, new Side(WitnessState.initial(Optional.empty(), 0), scene.log(),
                        scene.sides().get(node).leaseAt(), 0, List.of(), Optional.empty()));
    }

    private WitnessScene told(WitnessScene scene, int node, WitnessEvent event) {
        var side = scene.sides().get(node);
        long now = scene.now();
        var step = seams.step(side.own(), event, side.applied().inputs(node),
                new Leases(side.leaseAt() == now, side.leaseAt(), _ -> scene.sides().get(1 - node).leaseAt()),
                now);
        var open = new ArrayList<>(side.open());
        long resetAt = side.resetAt();
        var after = scene;
        for (var effect : step.effects()) {
            switch (effect) {
                case WitnessEffect.Keep(var duty) ->
                    resetAt = Math.max(duty.map(Duty::resetBy).orElse(Long.MAX_VALUE), now + 1);
                case WitnessEffect.Ended(_, var target, FenceOutcome.Done _) ->
                    after = after.ending(scene.isUp(1 - node)
                            ? target + " counts as fenced, and runs on"
                            : WitnessScene.FENCED);
                case WitnessEffect.Ended _,WitnessEffect.AwaitArming _,WitnessEffect.Vouch _ -> {
                }
                default -> open.add(effect);
            }
        }
        after = after.with(node,
                new Side(step.state(), side.applied(), side.leaseAt(), resetAt, open, side.answer()));
        if (searched.kind() == WitnessKind.OBJECT && after.sides().stream()
                .allMatch(each -> each.own().duty().filter(Duty::isCondemned).isPresent())) {
            return after.ending("both nodes lose on one object");
        }
        return step.effects().contains(new WitnessEffect.AwaitArming())
                ? told(after, node, new WitnessEvent.Armed(""))
                : after;
    }
}
