package org.quorate.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.NamespaceLab;

/**
 * {@code ./verify --recipes}. In a recipe's file, {@code <A|B>} is A on n1 and B on n2.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // Each test begins by setting its cluster up.
class RecipesTrial {

    private static final Pattern CHOICE = Pattern.compile("<([^|\\n]*)\\|([^>\\n]*)>");

    private TwoMachines site;

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void aNotifyScriptStartsTheServerWhenTheMasterReboots() throws IOException {
        start(TwoMachines.NAMESPACES);
        importKeepalived("notify.conf");
        var client = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        site.awaitAnswer(client, "n1");

        site.shutDown("n1");
        site.awaitAnswer(client, "n2");

        site.test.mend();
        site.awaitAnswer(client, "n1");
    }

    @Test
    void twoMastersStandInForEachOther() throws IOException {
        start(TwoMachines.NAMESPACES);
        site.httpd("start", "n1", "n2");
        importKeepalived("two-masters.conf");
        var first = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        var second = site.test.lab().poll("10.77.0.101", 80);
        site.awaitAnswer(first, "n1");
        site.awaitAnswer(second, "n2");

        site.httpd("stop", "n1");
        site.awaitAnswer(first, "n2");
        site.httpd("start", "n1");
        site.awaitAnswer(first, "n1");

        site.test.node("n2").kill9();
        site.awaitAnswer(second, "n1");
        assertThat(site.type("n1", "cat /run/site/told")).contains("master", "backup");
    }

    @Test
    void eachBalancerHasItsOwnServer() throws IOException {
        start(TwoMachines.MACHINES);
        site.httpd("start", "n1", "n2");
        importKeepalived("own-server.conf");
        var client = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        site.awaitAnswer(client, "n1");

        site.test.node("n1").kill9();

        site.awaitAnswer(client, "n2");
        site.test.await("n2 balances to its own server", ClusterUnderTest.START.dividedBy(5),
                () -> site.type("n2", "ipvsadm -Ln").contains("10.77.0.2:80"));
        assertThat(site.type("n2", "ipvsadm -Ln")).doesNotContain("10.77.0.1:80");
        site.awaitAnswer(client, "n2");
    }

    @Test
    void aCheckThatStopsKeepalivedMovesTheAddress() throws IOException {
        start(TwoMachines.MACHINES);
        site.httpd("start", "n1", "n2");
        importKeepalived("giving-up.conf");
        // Each node is first told BACKUP, and stops its server. A slow one is checked before it is MASTER.
        site.test.awaitView("the address is up", ClusterUnderTest.START,
                now -> now.isSettled() && now.places().containsKey("web-notify"));
        site.httpd("start", "n1");
        var client = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        site.awaitAnswer(client, "n1");

        site.httpd("stop", "n1");

        site.awaitAnswer(client, "n2");
    }

    @Test
    void aCloudEndpointFollowsAShutdownAndAPowerLoss() throws IOException {
        start(TwoMachines.NAMESPACES);
        site.importHaresources("n1 Endpoint");
        site.declareWithoutData("Endpoint");
        awaitEndpoint("n1");

        site.shutDown("n1");
        awaitEndpoint("n2");
        site.test.mend();
        awaitEndpoint("n1");

        site.test.node("n1").kill9();
        awaitEndpoint("n2");
    }

    @Test
    void aDatabaseOnDrbdFollowsAReboot() throws IOException {
        site = new TwoMachines(MysqlDrbd.pair());
        for (var node : site.test.lab().nodes()) {
            site.prepare(node);
        }
        var database = new MysqlDrbd(ClusterUnderTest.HOME);
        site.test.prepareWith(node -> {
            database.prepare(node);
            site.prepare(node);
        });
        database.start(site.test.cluster());
        site.test.mend();
        site.addFenceDevice();
        site.importHaresources("n1 drbddisk::mysql Filesystem::/dev/drbd0::/srv/mysql::ext4 "
                + "mysqld " + TwoMachines.ADDRESS + "/24/eth0");
        var writer = database.poll(site.test.lab());
        site.awaitAnswer(writer, "n1");

        site.shutDown("n1");

        site.awaitAnswer(writer, "n2");
        assertThat(MysqlDrbd.missingUpTo(site.test.lab(), writer.good())).isEmpty();
    }

    private void start(LabPlan plan) throws IOException {
        site = new TwoMachines(plan);
        site.start();
    }

    private void importKeepalived(String recipe) throws IOException {
        var text = CHOICE.matcher(BundledScript.of(RecipesTrial.class, recipe));
        site.importKeepalived(text.replaceAll("$1"), text.replaceAll("$2"));
    }

    private void awaitEndpoint(String node) {
        var file = site.test.lab().client().seenFromHere(NamespaceLab.SHARED).resolve("endpoint");
        site.test.await("the endpoint is on " + node, ClusterUnderTest.START,
                () -> Files.exists(file) && Files.readString(file).strip().equals(node));
    }
}
