package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("clusters")
class AzureProbeTest {

    private static final String PORT = "port=59999";
    private static final String ASK = """
            perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new("10.9.0.1:59999") or exit 9; \
            print $s "GET / HTTP/1.0\\r\\n\\r\\n"; print <$s>'""";

    private Namespace node;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
    }

    @AfterEach
    void close() throws IOException {
        node.agent("AzureProbe", "stop", PORT);
        node.close();
    }

    @Test
    void answersTheProbeWhileItRuns() {
        assertThat(node.agent("AzureProbe", "monitor", PORT).status()).isEqualTo(7);
        assertThat(node.run(ASK).status()).isEqualTo(9);

        assertThat(node.agent("AzureProbe", "start", PORT)).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(node.run(ASK).text()).startsWith("HTTP/1.1 200 OK\r\n");
        assertThat(node.agent("AzureProbe", "monitor", PORT).status()).isZero();
        assertThat(node.agent("AzureProbe", "stop", PORT).status()).isZero();
        assertThat(node.run(ASK).status()).isEqualTo(9);
    }

    /** A client that connects and sends nothing must not block the answer to the load balancer. */
    @Test
    void answersDespiteASilentClient() {
        node.agent("AzureProbe", "start", PORT);

        var ended = node.run(ASK.replace("print $s", "IO::Socket::INET->new(\"10.9.0.1:59999\"); print $s"));

        assertThat(ended.text()).startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void saysThatThePortIsTaken() {
        node.run("export OCF_RESOURCE_INSTANCE=r2");
        node.agent("AzureProbe", "start", PORT);
        node.run("export OCF_RESOURCE_INSTANCE=r1");

        var ended = node.agent("AzureProbe", "start", PORT);

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).contains("cannot listen on 0.0.0.0 port 59999: Address already in use");
        node.run("export OCF_RESOURCE_INSTANCE=r2");
        node.agent("AzureProbe", "stop", PORT);
    }

    @ParameterizedTest
    @CsvSource({"port=0,port '0' is not a port", "port=,port '' is not a port",
            "address=10.0.0.300,address '10.0.0.300' is not an address"})
    void refusesInvalidParameters(String parameter, String why) {
        var ended = node.agent("AzureProbe", "validate-all", PORT, parameter);

        assertThat(ended).isEqualTo(new Namespace.Ended(6, "ocf-exit-reason:" + why + "\n"));
    }
}
