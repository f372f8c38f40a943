package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent {@code mysqld}, with real servers, and with a fake one that takes as long as it is told. */
class MysqldTest {

    /** With this timeout an action waits for a second. */
    private static final String HURRY = "CRM_meta_timeout=4000";
    /** Sets root's password before the server answers, so that no client is needed. */
    private static final String FIRST_STATEMENTS = """
            alter user root@localhost identified by 'changed';
            create database shop;
            create table shop.orders (item text);
            insert into shop.orders values ('a kettle');
            """;

    private final List<String> parameters = new ArrayList<>();
    private Namespace node;
    private Path folder;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary;
        node = Namespace.in(folder);
        type("cd '" + folder + "' && echo '[mysqld]' >my.cnf && chown mysql . && chmod a+rx .");
        parameters.addAll(List.of("datadir=" + folder + "/data", "socket=" + folder + "/sockets/db.sock",
                "log=" + folder + "/logs/db.log", "config=" + folder + "/my.cnf"));
    }

    @AfterEach
    void close() throws IOException {
        agent("stop", HURRY);
        node.close();
    }

    private String type(String command) {
        var ended = node.run(command);
        assertThat(ended.status()).as("%s: %s", command, ended.text()).isZero();
        return ended.text();
    }

    private Namespace.Ended agent(String action, String... more) {
        var all = new ArrayList<>(parameters);
        all.addAll(List.of(more));
        return node.agent("mysqld", action, all.toArray(String[]::new));
    }

    private void expect(int status, String words, String action, String... more) {
        var ended = agent(action, more);
        assertThat(ended.status()).as("%s: %s", action, ended.text()).isEqualTo(status);
        assertThat(ended.text()).contains(words);
    }

    @Test
    @Tag("clusters")
    void runsMariaDb() throws IOException {
        type("mariadb-install-db --no-defaults --user=mysql --datadir=$PWD/data");
        goesThroughItsLife();
    }

    @ParameterizedTest
    @Tag("release")
    @ValueSource(strings = {"mysql-8.4", "mysql-9"})
    void runsMysql(String server) throws IOException {
        // The server's user may not be allowed into the checkout.
        type("mkdir server && mount --bind '" + Namespace.MODULE + "/../target/servers/" + server + "' server"
                + " && server/bin/mysqld --no-defaults --initialize-insecure --user=mysql"
                + " --datadir=$PWD/data");
        parameters.add("binary=" + folder + "/server/bin/mysqld");
        goesThroughItsLife();
    }

    private void goesThroughItsLife() throws IOException {
        var first = Files.writeString(folder.resolve("first.sql"), FIRST_STATEMENTS);
        expect(7, "", "monitor");
        expect(1, "nonsense", "start", "additional_parameters=--nonsense");
        expect(0, "", "start", "additional_parameters=--init-file=" + first);
        expect(0, "", "start");
        expect(0, "", "monitor");

        type("kill -STOP $(cat sockets/db.pid)");
        expect(1, "has not answered", "monitor", HURRY);
        type("kill -KILL $(cat sockets/db.pid)");
        await().until(() -> agent("monitor", HURRY).status() == 7);
        expect(0, "", "stop");
        expect(0, "", "start");
        assertThat(type("mariadb --no-defaults -S sockets/db.sock -u root -pchanged -sN"
                + " -e 'select item from shop.orders'")).isEqualTo("a kettle\n");

        type("rm -r state/*");
        expect(0, "", "monitor");
        assertThat(agent("stop")).as("a server that the agent has not started")
                .isEqualTo(new Namespace.Ended(0, ""));
        assertThat(type("tail logs/db.log")).contains("Shutdown complete");
        expect(7, "", "monitor");
    }

    @Nested
    @Tag("clusters")
    class WithAFakeServer {

        @BeforeEach
        void install() {
            type("install '" + Namespace.MODULE + "/src/test/fakes/mysqld' . && install -d data data/mysql");
            parameters.add("binary=" + folder + "/mysqld");
        }

        @Test
        void aRecoveryThatWorksOutlastsTheTimeoutAndIsReportedUntilItEnds() {
            type("touch data/busy data/works");
            parameters.add("stall_timeout=2");

            expect(0, "", "start", HURRY);
            for (int look = 0; look < 4; look++) {
                expect(190, "does not answer yet: it recovers", "monitor");
            }

            type("rm data/busy");
            await().until(() -> agent("monitor").status() == 0);
        }

        @Test
        void aLongStartTellsTheClusterOfItsProgress() throws IOException {
            var told = node.fakeAttributes().resolve("progress-r1");
            type("touch data/busy data/works");
            node.background("sh -c 'until cp " + told + " told; do sleep 0.1; done; rm data/busy'",
                    folder.resolve("watcher").toFile());

            expect(0, "", "start");

            assertThat(folder.resolve("told")).content().contains("MiB read and written");
            assertThat(told).doesNotExist();
        }

        @Test
        void aStartThatDoesNoWorkFails() {
            type("touch data/busy");

            expect(1, "has done no work for 1 s", "start", "stall_timeout=1");
        }

        @ParameterizedTest
        @CsvSource({"data/busy, stall_timeout=1", "data/busy data/works, " + HURRY})
        void aShutdownThatStallsOrOutlastsTheTimeoutEndsInAKill(String files, String limit) {
            expect(0, "", "start");
            type("touch " + files);

            expect(0, "was killed", "stop", limit);

            expect(7, "", "monitor");
        }

        @ParameterizedTest
        @CsvSource({"touch data/full, Too many connections", "rm sockets/db.sock, db.sock is gone"})
        void aLivingServerThatCannotBeCheckedIsNotRestarted(String mistake, String warning) {
            expect(0, "", "start");
            type(mistake);

            expect(190, warning, "monitor");
        }

        @Test
        void anotherServerOnTheSocketIsNeitherTakenForItsOwnNorStopped() {
            expect(0, "", "start");
            type("install -d other other/mysql");
            var other = "datadir=" + folder + "/other";

            type("export OCF_RESOURCE_INSTANCE=r2");
            expect(7, "", "monitor", other);
            expect(5, "something else listens", "start", other);
            expect(0, "", "stop", other);

            type("export OCF_RESOURCE_INSTANCE=r1");
            expect(0, "", "monitor");
        }

        @ParameterizedTest
        @CsvSource({"datadir=data, 6, not an absolute path", "datadir=/nowhere, 5, no database in '/nowhere'",
                "binary=/usr/bin/mysqld_safe, 6, name mysqld or mariadbd", "binary=/no/mysqld, 5, /no/mysqld",
                "log=/var/log/db, 6, needs an ending", "log=/etc/db.log, 4, cannot write the log",
                "stall_timeout=1m, 6, not a number", "user=stranger, 5, no user 'stranger'",
                "config=/no.cnf, 5, cannot read"})
        void aWrongParameterFailsOnlyTheStart(String parameter, int status, String words) {
            expect(status, words, "start", parameter);
            expect(7, "", "monitor", parameter);
            expect(0, "", "stop", parameter);
        }
    }
}
