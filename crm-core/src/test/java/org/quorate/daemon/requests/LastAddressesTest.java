package org.quorate.daemon.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class LastAddressesTest {

    private final AtomicInteger asked = new AtomicInteger();
    /** The name server's answer. An empty one is an error. */
    private volatile CompletableFuture<String> answer = CompletableFuture.completedFuture("192.0.2.1");
    private final LastAddresses names = new LastAddresses(new InetAddressResolver() {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                throws UnknownHostException {
            asked.incrementAndGet();
            var address = answer.join();
            if (address.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return Stream.of(InetAddress.ofLiteral(address));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            throw new UnknownHostException();
        }
    });

    private String address(String host) throws UnknownHostException {
        return names.lookupByName(host, LookupPolicy.of(LookupPolicy.IPV4)).findFirst().orElseThrow()
                .getHostAddress();
    }

    @Test
    void aSilentServerHoldsNobodyUpAndItsLateAnswerCounts() throws UnknownHostException {
        address("store");
        answer = new CompletableFuture<>();

        assertThat(address("store")).isEqualTo("192.0.2.1");
        assertThat(address("store")).isEqualTo("192.0.2.1");
        assertThat(asked).hasValueLessThanOrEqualTo(2);

        answer.complete("192.0.2.2");
        Awaitility.await().until(() -> address("store").equals("192.0.2.2"));
    }

    @Test
    void aFailedLookupFailsOnlyANameThatHasNeverResolved() throws UnknownHostException {
        address("store");
        answer = CompletableFuture.completedFuture("");

        assertThat(address("store")).isEqualTo("192.0.2.1");
        assertThatThrownBy(() -> address("other")).isInstanceOf(UnknownHostException.class);
    }

    @Test
    void theJvmFindsIt() {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class).findFirst())
                .containsInstanceOf(LastAddresses.Provider.class);
    }
}
