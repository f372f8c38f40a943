package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.quorate.membership.Standing;
import org.quorate.membership.lease.Message;
import org.quorate.simulation.exhaustive.HostStepCache.Sent;

/** The possible exchanges between a host and a voter at one time, cached for each pair. */
final class Exchanges {

    private record Meeting(int asker, int voter, int time) {}

    /** When the answer arrives. */
    enum Arrival {
        AT_ONCE, LATE
    }

    /** An exchange, with both hosts after it. */
    record Exchange(Supplier<String> what, Host asker, Host voter, Arrival arrival) {}

    private final HostStepCache hosts;
    private final Map<Meeting, List<Exchange>> known = new HashMap<>();

    Exchanges(HostStepCache hosts) {
        this.hosts = hosts;
    }

    /** Lists the exchanges. The host checks its timers first, and the voter answers at once. */
    List<Exchange> of(Host host, Host voter, int time) {
        var meeting = new Meeting(host.number, voter.number, time);
        var exchanges = known.get(meeting);
        if (exchanges == null) {
            exchanges = find(host, voter, time);
            known.put(meeting, exchanges);
        }
        return exchanges;
    }

    private List<Exchange> find(Host host, Host voter, int time) {
        var found = new ArrayList<Exchange>();
        var asker = hosts.react(host, time, new LocalEvent.Look()).after();
        var renew = asker.post.renew();
        if (voter.isUp() && renew != null) {
            renewal(asker, voter, time, renew, found);
        }
        var ask = asker.post.asks().get(voter.name);
        if (voter.isUp() && ask != null) {
            confirmation(asker, voter, time, ask, found);
        }
        if (host.post.late().containsKey(voter.name)) {
            var after = hosts.react(host, time, new LocalEvent.ReceiveLate(voter.name)).after();
            found.add(new Exchange(() -> "the answer of " + voter.name + " reaches " + host.name + " late",
                    after,
                    voter, Arrival.AT_ONCE));
        }
        return List.copyOf(found);
    }

    /** Drops answers other than "member", which extend no lease. */
    private void renewal(Host asker, Host voter, int time, Message.Renew renew, List<Exchange> found) {
        var asked = hosts.react(voter, time, new LocalEvent.Receive(asker.name, renew));
        for (var sent : asked.replies()) {
            if (isFor(asker, sent) && sent.message() instanceof Message.Answer answer
                    && answer.standing() == Standing.MEMBER) {
                var told = hosts.react(asker, time, new LocalEvent.Receive(voter.name, answer)).after();
                found.add(new Exchange(() -> asker.name + " asks " + voter.name + ": " + answer.standing(),
                        told,
                        asked.after(), Arrival.AT_ONCE));
                var waits = hosts.react(asker, time, new LocalEvent.Delay(voter.name, answer)).after();
                found.add(new Exchange(
                        () -> asker.name + " asks " + voter.name + ", whose answer is on its way", waits,
                        asked.after(), Arrival.LATE));
            }
        }
    }

    private void confirmation(Host asker, Host voter, int time, Message.TakeoverAsk ask,
            List<Exchange> found) {
        var asked = hosts.react(voter, time, new LocalEvent.Receive(asker.name, ask));
        for (var sent : asked.replies()) {
            if (isFor(asker, sent) && sent.message() instanceof Message.TakeoverTell tell) {
                var told = hosts.react(asker, time, new LocalEvent.Receive(voter.name, tell)).after();
                found.add(new Exchange(() -> voter.name + " tells " + asker.name + " the ages "
                        + tell.memberAges() + " of " + ask.owners(), told, asked.after(), Arrival.AT_ONCE));
            }
        }
    }

    private static boolean isFor(Host asker, Sent sent) {
        return sent.to().equals(asker.name);
    }
}
