package org.quorate.simulation.exhaustive;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.pair.PairController;
import org.quorate.pair.PairController.Step;
import org.quorate.pair.PairEffect;
import org.quorate.pair.PairEvent;
import org.quorate.pair.PairInputs;
import org.quorate.pair.PairState;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.Command.WentAlone;
import org.quorate.state.Warrant;

/**
 * Asks the product's {@link PairController} what a node does about a peer that has been silent for longer
 * than any of its waits. The search may ask at any step, so no timer is trusted.
 */
final class PairDecisions {

    private static final Duration SILENCE = Duration.ofHours(1);

    /**
     * What the node does.
     *
     * @param unasked how it goes on alone without a shot
     * @param confirmed how it does so on {@code force-quorum}, unless that warns of a loss
     */
    record Decision(Optional<WentAlone> unasked, Optional<Replica.Shot> shot,
            Optional<WentAlone> confirmed) {}

    private record Case(int host, Replica replica) {}

    private final Instance instance;
    private final Seams seams;
    private final Map<Case, Decision> known = new HashMap<>();

    PairDecisions(Instance instance, Seams seams) {
        this.instance = instance;
        this.seams = seams;
    }

    Decision of(Host host, Replica replica) {
        return known.computeIfAbsent(new Case(host.number, replica), _ -> decide(host, replica));
    }

    /** The last entry that the node keeps when it goes on alone. */
    Agreed takenAlong(Host host, Replica replica) {
        return replica.stored().upTo(seams.takenAlong(site(host), replica.stored().index()));
    }

    private Decision decide(Host host, Replica replica) {
        var site = site(host);
        var names = instance.machines().keySet();
        var inputs = seams.seen(site, new PairInputs(host.applied.state(), instance.voters(),
                new MembershipView(new TreeMap<>(), new TreeMap<>(), SILENCE, true), false,
                new Leadership.NoLeader(), names, new TreeMap<>(),
                new PairInputs.Own(replica.hasJoined(), host.daemon.local().isLeaving(), true)));
        BiFunction<Step, PairEvent, Step> then = (before, event) -> PairController.step(before.state(),
                seams.heard(site, event), inputs, HostSite.WALL, SILENCE.toNanos());
        var closed = new PairEvent.Closed(replica.stored().commandsAfter(host.applied), names,
                replica.stored().index());

        var watching = PairController.step(PairState.initial(host.name, 0), new PairEvent.Looked(), inputs,
                HostSite.WALL, 0);
        var due = then.apply(then.apply(watching, new PairEvent.Looked()), closed);
        var forced = then.apply(then.apply(watching, new PairEvent.ForceAsked("root")), closed);
        var shot = due.effects().stream().filter(PairEffect.Shoot.class::isInstance).findFirst()
                .map(_ -> new Replica.Shot(warrant(then.apply(due, new PairEvent.ShotEnded(true))),
                        warrant(then.apply(due, new PairEvent.ShotEnded(false))), false));
        return new Decision(warrant(due), shot,
                warrant(forced).filter(went -> went.warrant() == Warrant.CONFIRMED));
    }

    private static Optional<WentAlone> warrant(Step step) {
        return step.effects().stream().filter(PairEffect.GoAlone.class::isInstance)
                .map(effect -> ((PairEffect.GoAlone) effect).command()).findFirst();
    }

    private Site site(Host host) {
        return new HostStep(instance, seams, host, 0);
    }
}
