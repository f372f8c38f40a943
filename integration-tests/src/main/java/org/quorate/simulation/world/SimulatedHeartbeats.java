package org.quorate.simulation.world;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.Link;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Reach;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.HeartbeatCore;
import org.quorate.membership.lease.HeartbeatEffect;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.Message;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.scenario.Trouble;

/** The heartbeats of one life: steps the core as {@code Heartbeats} does, on virtual time. */
public final class SimulatedHeartbeats {

    /** A datagram with the number of the sender's replica, and the fields for replay protection. */
    record Datagram(NodeName from, int number, int fromLife, int toLife, long sequence, Message message) {}

    private record Replica(int number, long applied) {}

    private record Known(int life, long received) {}

    private static final BinaryOperator<Replica> FURTHER = BinaryOperator
            .maxBy(Comparator.comparingInt(Replica::number).thenComparingLong(Replica::applied));

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final HeartbeatCore core;
    private final Consumer<MembershipEvent> listener;
    private final SortedMap<NodeName, Known> peers = new TreeMap<>();
    private final Map<NodeName, Incarnation> incarnations = new TreeMap<>();
    private final Map<NodeName, Replica> replicas = new TreeMap<>();
    private HeartbeatState state;
    private long wakeAt = Long.MAX_VALUE;
    private long sequence;
    private long deafUntil;

    SimulatedHeartbeats(SimulatedDaemon daemon, Standings known, Consumer<MembershipEvent> listener) {
        this.daemon = daemon;
        this.machine = daemon.machine();
        this.listener = listener;
        core = new HeartbeatCore(machine.name(), Timings.DEFAULT);
        state = machine.world().seams().begin(known, machine.clock().boot());
    }

    public HeartbeatState state() {
        return state;
    }

    /** What the nodes have said of themselves in their requests for a lease, beside these tested links. */
    public Reach reach(List<Link> tested) {
        var applied = new TreeMap<NodeName, Long>();
        replicas.forEach((node, replica) -> applied.put(node, replica.applied()));
        applied.put(machine.name(), state.appliedIndex());
        return new Reach(tested, applied, incarnations);
    }

    boolean hasContact() {
        return machine.clock().boot() < state.contactUntil(Timings.DEFAULT);
    }

    /** Polls the log. Runs before every other event. */
    void look() {
        var end = daemon.log().end();
        if (!end.equals(state.logEnd())) {
            step(new HeartbeatEvent.LogGrew(end));
        }
        Leadership leadership = daemon.log().leadership();
        if (!leadership.equals(state.leadership())) {
            step(new HeartbeatEvent.LeadershipKnown(leadership));
            listener.accept(new MembershipEvent.LeadershipChanged(leadership));
        }
    }

    void post(HeartbeatEvent event) {
        look();
        step(event);
    }

    /** Drops the datagrams that arrived during a long pause. */
    void afterStop(long nanos) {
        if (nanos > Timings.DEFAULT.failureDetection().toNanos()) {
            step(new HeartbeatEvent.Tick());
            deafUntil = machine.world().agenda().now();
        }
    }

    void receive(Datagram datagram, long arrivedAt) {
        if (arrivedAt < deafUntil || !admits(datagram)) {
            return;
        }
        look();
        var message = machine.world().seams().received(daemon, datagram.from(), datagram.message());
        if (message instanceof Message.Renew renew) {
            incarnations.put(datagram.from(), renew.incarnation());
            if (renew.appliedIndex() > 0) {
                replicas.merge(datagram.from(), new Replica(datagram.number(), renew.appliedIndex()),
                        FURTHER);
            }
        }
        step(new HeartbeatEvent.Received(datagram.from(), message));
    }

    /** The first datagram of a new life only introduces it. Reordered or misaddressed ones are dropped. */
    private boolean admits(Datagram datagram) {
        if (datagram.toLife() != 0 && datagram.toLife() != daemon.life().number()) {
            return false;
        }
        var known = peers.get(datagram.from());
        if (known == null || datagram.fromLife() > known.life()) {
            peers.put(datagram.from(), new Known(datagram.fromLife(), datagram.sequence()));
            return false;
        }
        if (datagram.fromLife() < known.life() || datagram.sequence() <= known.received()) {
            return false;
        }
        peers.put(datagram.from(), new Known(known.life(), datagram.sequence()));
        return true;
    }

    private void step(HeartbeatEvent event) {
        var step = machine.world().seams().step(daemon, core, state, event, machine.clock().boot());
        state = step.state();
        if (step.wakeAt() != wakeAt) {
            wakeAt = step.wakeAt();
            sleep();
        }
        step.effects().forEach(this::perform);
    }

    private void sleep() {
        long wanted = wakeAt;
        if (wanted == Long.MAX_VALUE) {
            return;
        }
        daemon.life().at(machine.clock().worldAt(wanted), () -> {
            if (wanted == wakeAt) {
                wakeAt = Long.MAX_VALUE;
                post(new HeartbeatEvent.Tick());
            }
        });
    }

    private void perform(HeartbeatEffect effect) {
        switch (effect) {
            case HeartbeatEffect.Send(var to, var message) -> send(to, message);
            case HeartbeatEffect.Tell(var event) ->
                listener.accept(machine.world().seams().told(daemon, event));
            case HeartbeatEffect.StandForElection(var leader, var term) ->
                daemon.life().in(100_000, () -> daemon.log().stand(leader, term));
            case HeartbeatEffect.Resign _ -> daemon.life().in(100_000, () -> daemon.log().resign());
            case HeartbeatEffect.HandOver(var to, _) ->
                daemon.life().in(100_000, () -> daemon.log().replication().transfer(to));
        }
    }

    void send(NodeName to, Message message) {
        if (message instanceof Message.TakeoverTell) {
            machine.world().troubleMaker().moment(Trouble.Moment.VOTER_CONFIRMS, machine);
        }
        var known = peers.get(to);
        var datagram = new Datagram(machine.name(), machine.disk().number, daemon.life().number(),
                known == null ? 0 : known.life(), ++sequence,
                machine.world().seams().sent(daemon, to, message));
        var world = machine.world();
        world.network().datagram(new Network.Way(machine.name(), to),
                () -> world.machine(to).receive(datagram));
    }
}
