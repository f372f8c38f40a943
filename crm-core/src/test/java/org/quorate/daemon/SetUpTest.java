package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetUpTest {

    @TempDir
    Path folder;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int setUp(String nodes) {
        var words = new ArrayList<>(List.of("--cluster", "web", "--insecure", "--out", target().toString()));
        words.addAll(List.of(nodes.split(" ")));
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new SetUp(out, out).run(words);
    }

    private Path target() {
        return folder.resolve("made");
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "n1=10.0.0.1 n2=10.0.0.1 | nodes n1 and n2 have the same address 10.0.0.1:7480",
            "n1=fd00::1 n2=fd00:0::1 | have the same address",
            "n1=10.0.0.1,10.0.0.1 | node n1 has the address 10.0.0.1:7481 twice",
            "n1=10.0.0.1:7480 n2=10.0.0.1:7480 | have the same address",
            "n1=999.1.1.1 | '999.1.1.1' is neither an address nor a host name",
            "n1=10.0.0 | '10.0.0' is neither an address",
            "n1=0.0.0.0 | stands for every address of a machine",
            "n1=:: | stands for every address", "n1=224.0.0.1 | a multicast address",
            "n1=fe80::1 | is link-local; name the interface",
            "n1=127.0.0.1:7101:7201 | '127.0.0.1:7101:7201' is neither an address",
            "n1=10.0.0.1:http | has no port from 1 to", "n1=10.0.0.1:0 | has no port from 1 to",
            "n1=10.0.0.1:65535 | has no port from 1 to", "n1=a_b/c | is neither an address nor a host name",
            "n1=10.0.0.1,,10.1.0.1 | '' is neither an address",
            "n1=10.0.0.1,10.1.0.1 n2=10.0.0.2 | n1 has 2, n2 has 1",
            "n1=127.0.0.1 n2=10.0.0.2 | only its own machine reaches it",
            "ca=10.0.0.1 | no node can be named 'ca'", "CA=10.0.0.1 | no node can be named 'CA'",
            "--arbiter n1=10.0.0.1 | an arbiter runs no service"})
    void anInvalidSetUpIsRefusedAndCreatesNothing(String nodes, String why) {
        assertThat(setUp(nodes)).isEqualTo(Quorated.USAGE);

        assertThat(said()).contains(why);
        assertThat(target()).doesNotExist();
    }

    @Test
    void allProblemsAreNamedAtOnce() {
        setUp("n1=999.1.1.1 n2=0.0.0.0 n3=10.0.0.3 n4=10.0.0.3");

        assertThat(said()).contains("999.1.1.1", "0.0.0.0", "n3 and n4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "n1=10.0.0.1 | node 10.0.0.1:7480 10.0.0.1:7481", "n1=db-1.example.com:7500 | node "
                    + "db-1.example.com:7500 db-1.example.com:7501",
            "n1=fd00::1 | node [fd00::1]:7480 [fd00::1]:7481",
            "n1=[fd00::1] | node [fd00::1]:7480 [fd00::1]:7481",
            "n1=[fd00::1]:7500,10.0.0.1 | node [fd00::1]:7500 [fd00::1]:7501 10.0.0.1:7481"})
    void addressesAreTakenInEveryForm(String node, String line) throws IOException {
        assertThat(setUp(node)).isZero();

        assertThat(Files.readString(target().resolve("n1/quorated.conf")))
                .contains("peer.n1 = " + line + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"n1=10.0.0.1 | there is no failover",
            "n1=10.0.0.1 n2=10.0.0.2 | two machines: an address with exclusivity=at-least-one fails over as "
                    + "it is",
            "n1=10.0.0.1 n2=10.0.0.2 n3=10.0.0.3 n4=10.0.0.4 | "
                    + "4 voters: they tolerate no more failures than 3"})
    void explainsTheFaultToleranceOfTheVoterCount(String nodes, String note) {
        assertThat(setUp(nodes)).isZero();

        assertThat(said()).contains("quorated setup: note: ").contains(note);
    }

    @Test
    void threeVotersNeedNoNote() {
        assertThat(setUp("n1=10.0.0.1 n2=10.0.0.2 --arbiter arb=10.0.0.9")).isZero();

        assertThat(said()).doesNotContain("note");
    }
}
