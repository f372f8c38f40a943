package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;

class AddressBookTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");

    private final Map<String, String> names = new ConcurrentHashMap<>();
    private final AddressBook book = new AddressBook(this::lookUp, Duration.ofSeconds(20));

    private InetAddress lookUp(String host) throws UnknownHostException {
        var address = names.get(host);
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return InetAddress.ofLiteral(address);
    }

    private static SortedMap<NodeName, List<HostPort>> peers() {
        return new TreeMap<>(Map.of(N1, List.of(new HostPort("10.0.0.1", 1), new HostPort("fd00::1", 2)), N2,
                List.of(new HostPort("n2.example", 1))));
    }

    @Test
    void anUnresolvedPeerDoesNotBlockTheOthers() {
        assertThat(book.found(peers())).containsOnlyKeys(N1);

        names.put("n2.example", "10.0.0.2");

        assertThat(book.cached(peers())).containsOnlyKeys(N1);
        assertThat(book.found(peers()).get(N2)).singleElement()
                .satisfies(at -> assertThat(at.getAddress().getHostAddress()).isEqualTo("10.0.0.2"));
    }

    @Test
    void aHostKeepsItsLastAddressWhileDnsIsDown() {
        names.put("n2.example", "10.0.0.2");
        var before = book.found(peers());
        names.clear();

        assertThat(book.found(peers())).isEqualTo(before);
        assertThat(book.cached(peers())).isEqualTo(before);

        names.put("n2.example", "10.0.0.3");

        assertThat(book.found(peers())).isNotEqualTo(before);
    }

    @Test
    void aSilentNameServerIsNotWaitedFor() {
        var answer = new CountDownLatch(1);
        var silent = new AddressBook(host -> {
            try {
                answer.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new UnknownHostException(host);
        }, Duration.ofMillis(1));

        assertThat(silent.found(peers())).containsOnlyKeys(N1);
        assertThat(silent.listen(new HostPort("n2.example", 7), false)).isEqualTo(new HostPort("0.0.0.0", 7));
        assertThat(silent.listen(new HostPort("n2.example", 7), true)).isEqualTo(new HostPort("::", 7));
        assertThat(silent.listen(new HostPort("10.0.0.1", 7), true)).isEqualTo(new HostPort("10.0.0.1", 7));
        answer.countDown();
    }
}
