package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.Map;
import org.quorate.membership.NodeName;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Network;
import org.quorate.state.Command;

/** Addresses a daemon's log messages and sends them over the simulated network. */
final class LogSender {

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final Map<NodeName, Integer> heard = new HashMap<>();
    private long resultsLate;

    LogSender(SimulatedDaemon daemon) {
        this.daemon = daemon;
        this.machine = daemon.machine();
    }

    void send(NodeName to, LogMessage message) {
        var letter = new LogMessage.Letter(machine.name(), machine.disk().number, numberOf(to), message);
        if (to.equals(machine.name())) {
            daemon.life().in(10_000, () -> daemon.receive(letter));
            return;
        }
        var world = machine.world();
        var way = new Network.Way(machine.name(), to);
        if (resultsLate > 0 && isResult(message)) {
            world.happened(FaultEffect.RESULT_LATE);
            world.network().straggler(way, resultsLate, () -> world.machine(to).receive(letter));
        } else {
            world.network().stream(way, () -> world.machine(to).receive(letter));
        }
    }

    /** The replica number from the log. A peer that sends under a newer number is answered under that one. */
    private int numberOf(NodeName to) {
        int known = daemon.log().replication().numberOf(to);
        return known == 0 ? 0 : Math.max(known, heard.getOrDefault(to, 0));
    }

    private static boolean isResult(LogMessage message) {
        return message instanceof LogMessage.Offer(var _, var content)
                && content instanceof Entry.Ordered(var _, var command)
                && (command instanceof Command.ActionResult || command instanceof Command.ActionResults);
    }

    /** Delays this life's action results on their way to the leader. */
    void resultsLate(long nanos) {
        resultsLate = nanos;
    }

    /** Records the replica number under which a peer has sent a message. */
    void received(LogMessage.Letter letter) {
        heard.merge(letter.from(), letter.fromNumber(), Math::max);
    }
}
