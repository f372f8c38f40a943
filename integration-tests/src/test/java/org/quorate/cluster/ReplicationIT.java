package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.LabNode;

/** The example {@code mysql-replication}: three real servers under Debian's agent. */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag("release")
class ReplicationIT {

    private static final Path EXAMPLE = ClusterUnderTest.HOME.resolve("config-examples/mysql-replication");
    private static final Duration BEARABLE = Duration.ofSeconds(90);
    /** Steps 1 and 2 of the README, in folders that only the node sees. */
    private static final String PREPARE = """
            set -e
            mkdir -p /run/db /run/mysqld
            printf '%s' "$1" >/run/hosts
            mount --bind /run/hosts /etc/hosts
            cat >/run/my.cnf <<END
            [mysqld]
            log-bin
            log-slave-updates
            server-id=$(uname -n | tr -d n)
            datadir=/run/db
            tmpdir=/run/db
            user=root
            skip-name-resolve
            innodb-log-file-size=8M
            innodb-use-native-aio=0
            END
            mariadb-install-db --defaults-file=/run/my.cnf --skip-test-db
            mariadbd --defaults-file=/run/my.cnf >/dev/null 2>&1 &
            until mysqladmin ping; do sleep 0.2; done
            mysql -e 'reset master'
            mysql <"$2"
            mysqladmin shutdown
            wait
            """;

    @AutoClose
    private ClusterUnderTest test;

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
        var hosts = test.lab().nodes().stream().map(node -> node.address() + " " + node.name() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
        for (var node : test.lab().nodes()) {
            var output = node.exec(List.of("sh", "-c", PREPARE, "sh", hosts, EXAMPLE + "/accounts.sql"),
                    BEARABLE);
            assertThat(output.exit()).as(output.text()).isZero();
        }
        var node = test.node("n1");
        var file = node.disk().resolve("example.crm");
        Files.writeString(node.seenFromHere(file), Files.readString(EXAMPLE.resolve("mysql-replication.crm"))
                .replace("/etc/mysql/my.cnf", "/run/my.cnf user=root group=root")
                .replace("/var/lib/mysql", "/run/db"));
        test.crm(node, "configure", "load", "update", file.toString());
    }

    private static String sql(LabNode node, String statements) throws IOException {
        return node.exec("mysql", "-sN", "-e", statements).text().strip();
    }

    private void awaitRows(LabNode node, int rows) {
        await().atMost(BEARABLE).untilAsserted(() -> {
            assertThat(sql(node, "select count(*) from shop.orders")).as(sql(node, "show slave status"))
                    .isEqualTo(Integer.toString(rows));
            assertThat(test.crm(node, "node", "status-attr", node.name(), "show").text())
                    .contains(sql(node, "select @@gtid_current_pos"));
        });
    }

    private LabNode writer() {
        test.awaitView("a node takes writes", BEARABLE,
                view -> view.isSettled() && view.places().containsKey("writer"));
        return test.active("writer");
    }

    @Test
    void theFreshestReplicaIsPromotedOnceTheOperatorAcceptsTheLoss() throws IOException {
        var source = writer();
        test.crm(source, "verify");
        var stale = test.another(source);
        var fresher = test.another(source, stale);
        assertThat(sql(source, "set global rpl_semi_sync_master_enabled = 0; create database shop;"
                + " create table shop.orders (id int)")).isEmpty();
        var row = "insert into shop.orders values (1);";
        awaitRows(stale, 0);
        sql(stale, "stop slave io_thread");
        sql(source, row);
        awaitRows(fresher, 1);
        sql(fresher, "stop slave io_thread");
        sql(source, row + row);
        awaitRows(source, 3);

        source.kill9();

        var loss = "a promotion on " + fresher.name() + " loses at least 2 transactions that "
                + source.name();
        test.await("the loss is told", BEARABLE,
                () -> test.cluster().crm(stale, "status").text().contains(loss));
        assertThat(test.cluster().crm(stale, "resource", "promote", "databases").text()).contains(loss,
                "--force");
        assertThat(sql(fresher, "select @@read_only")).isEqualTo("1");

        test.crm(stale, "--force", "resource", "promote", "databases");

        assertThat(writer()).isEqualTo(fresher);
        test.awaitLog(stale, loss);
        awaitRows(stale, 1);
        assertThat(test.cluster().crm(stale, "status").text()).doesNotContain("has taken writes");

        sql(stale, row + row);

        test.await("the stray write is reported", BEARABLE, () -> test.cluster().crm(stale, "status").text()
                .replaceAll("\\s+", " ").contains("has taken writes as a replica"));
        assertThat(test.crm(stale, "node", "status-attr", stale.name(), "show", "data-position-db").text()
                .strip())
                .matches("(.*=)?0");
    }
}
