package org.quorate.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Output;

/** {@code ./verify --clients}: config-examples/postgresql-paf with Debian's PAF and PostgreSQL. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PafTrial {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ADDRESS = "10.77.0.100";
    private static final String DATA = "/run/disk/pg";

    private final String programs = programs();
    private int rows;

    private static String programs() {
        try (var versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin").toString();
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL is not installed", e);
        }
    }

    @Test
    void startsSwitchesOverAndSurvivesACrashAndAPowerLoss() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), PowerSwitch::install);
                var power = new PowerSwitch(test.lab())) {
            var first = test.node("n1");
            setUpReplication(test);
            load(test, first);
            awaitPrimary(test, "n1"::equals);

            test.crm(first, "resource", "move", "pgsql", "n2");
            awaitPrimary(test, "n2"::equals);

            must(test.node("n2"), "sh", "-c", "kill -9 $(head -n 1 " + DATA + "/postmaster.pid)");
            test.await("the crash is noticed", LIMIT, () -> test.resource("pgsqld").has("failed"));
            awaitPrimary(test, "n2"::equals);
            assertThat(power.shots()).isEmpty();

            test.node("n2").kill9();
            awaitPrimary(test, node -> !node.equals("n2"));
            assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsExactly("n2");
        }
    }

    private void setUpReplication(ClusterUnderTest test) throws IOException {
        var script = BundledScript.of(PafTrial.class, "postgresql.sh");
        var first = test.node("n1");
        must(first, "sh", "-c", script, "sh", "n1", programs);
        control(first, "start");
        must(first, "psql", "-U", "postgres", "-h", "127.0.0.1", "-c", "create table rows (n int primary "
                + "key)");
        for (var name : List.of("n2", "n3")) {
            must(test.node(name), "sh", "-c", script, "sh", name, programs, first.address());
        }
        control(first, "stop");
        for (var node : test.lab().nodes()) {
            must(node, "sh", "-c", "cat \"$0\" >>" + DATA + "/postgresql.conf", ClusterUnderTest.HOME
                    .resolve("config-examples/postgresql-paf/synchronous.conf").toString());
        }
    }

    private void control(LabNode node, String action) throws IOException {
        must(node, "sh", "-c", "cd / && runuser -u postgres -- " + programs + "/pg_ctl -w "
                + "-l " + DATA + "/log -D " + DATA
                + " " + action);
    }

    private void load(ClusterUnderTest test, LabNode node) throws IOException {
        var example = Files
                .readString(
                        ClusterUnderTest.HOME.resolve("config-examples/postgresql-paf/postgresql-paf.crm"))
                .replace("/usr/lib/postgresql/15/bin", programs).replace("192.0.2.100", ADDRESS)
                .replace("/var/lib/postgresql/15/main", DATA + " pghost=/run/postgresql");
        var file = node.disk().resolve("paf.crm");
        Files.writeString(node.seenFromHere(file),
                example + "primitive power stonith:fence_lab params pcmk_host_list=n1,n2,n3\n");
        test.crm(node, "configure", "load", "update", file.toString());
    }

    /** Waits until a row can be written there and a standby has it, and checks that none is missing. */
    private void awaitPrimary(ClusterUnderTest test, Predicate<String> isWanted) throws IOException {
        rows++;
        test.await("the primary takes a row", LIMIT, () -> test.view().isSettled()
                && isWanted.test(test.view().places().getOrDefault("vip", "n2"))
                && sql(test, "insert into rows values (" + rows + ") on conflict do nothing").succeeded());
        test.await("the standbys have it", LIMIT, () -> sql(test,
                "select count(*) from pg_stat_replication where replay_lsn = "
                        + "pg_current_wal_lsn()")
                .text().strip()
                .equals(Integer.toString(test.cluster().up().size() - 1)));
        test.await("PAF has scored the standbys", LIMIT,
                () -> test.status().list("nodes", node -> node).stream()
                        .filter(node -> node.text("presence").equals("member"))
                        .allMatch(node -> node.texts("attributes").getOrDefault("master-pgsqld", "")
                                .matches("[1-9]\\d+")));
        assertThat(sql(test, "select count(*) from rows").text().strip()).isEqualTo(Integer.toString(rows));
    }

    private static Output sql(ClusterUnderTest test, String statement) throws IOException {
        return test.lab().client().exec("psql", "-At", "user=postgres connect_timeout=2 "
                + "host=" + ADDRESS, "-c",
                statement);
    }

    private static void must(LabNode node, String... words) throws IOException {
        var output = node.exec(List.of(words), LIMIT);
        assertThat(output.exit()).as(output.text()).isZero();
    }
}
