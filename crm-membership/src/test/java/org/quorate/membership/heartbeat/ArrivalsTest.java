package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.lease.Message;

class ArrivalsTest {

    private static final NodeName N2 = new NodeName("n2");

    private final Arrivals arrivals = new Arrivals();

    private static Message renew(long incarnation, long sentAt) {
        return new Message.Renew(new Incarnation(incarnation), sentAt, 0, Message.Hearing.TWO_WAY);
    }

    private static Message answer(long sentAt, Standing standing) {
        return new Message.Answer(new Incarnation(1), sentAt, standing, 0, 0, List.of());
    }

    @Test
    void aMessageGivesWayOnlyToItsRepetition() {
        List.of(renew(1, 1), answer(1, Standing.MEMBER), renew(1, 2), answer(2, Standing.MEMBER),
                answer(3, Standing.LOST), renew(2, 3)).forEach(message -> arrivals.add(N2, 0, message));

        assertThat(arrivals.drain()).extracting(Arrivals.Arrival::message).containsExactly(renew(1, 2),
                answer(2, Standing.MEMBER), answer(3, Standing.LOST), renew(2, 3));
        assertThat(arrivals.drain()).isEmpty();
    }

    @Test
    void eachSenderIsAnsweredOnEachLink() {
        arrivals.add(N2, 0, renew(1, 1));
        arrivals.add(N2, 1, renew(1, 1));
        arrivals.add(new NodeName("n3"), 0, renew(1, 1));

        assertThat(arrivals.drain()).hasSize(3);
    }
}
