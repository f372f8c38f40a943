package org.quorate.membership.heartbeat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.Message;

/**
 * The messages that were read in one go, without those that a later one repeats.
 *
 * <p>A node without answers repeats its questions many times a second, and a link that returns delivers them
 * all at once. A thread that is short of processor time would fall further behind with each one that it
 * answers, while the answers that extend its own lease wait. Leaving one out is as safe as losing it.
 */
final class Arrivals {

    record Arrival(NodeName from, int link, Message message) {}

    private record Subject(NodeName from, int link, Class<?> kind, Object about) {}

    private final SequencedMap<Subject, Arrival> newest = new LinkedHashMap<>();

    /** A sender's datagrams on one link come in order, because {@link ReplayGuard} drops the others. */
    void add(NodeName from, int link, Message message) {
        Object about = switch (message) {
            case Message.Renew renew -> renew.incarnation();
            case Message.Answer answer -> List.of(answer.incarnation(), answer.standing());
            case Message.SilenceAsk ask -> ask;
            case Message.SilenceTell tell -> tell.inquiry();
            case Message.TakeoverAsk ask -> ask;
            case Message.TakeoverTell tell -> tell.question();
        };
        newest.putLast(new Subject(from, link, message.getClass(), about), new Arrival(from, link, message));
    }

    /** Removes all messages, and returns them in the order in which they came. */
    List<Arrival> drain() {
        var all = List.copyOf(newest.values());
        newest.clear();
        return all;
    }
}
