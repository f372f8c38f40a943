package org.quorate.recipes;

import java.util.List;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabPlan;

/**
 * {@code ./verify --recipes FOLDER} cuts files out of published articles, and gives each its article's test.
 * Only addresses, interfaces, host names and folders are replaced by the lab's. The articles are not ours to
 * ship.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // Each test begins by setting its cluster up.
class ArticlesTrial {

    private static final Map<String, String> IN_THE_LAB = Map.of("172.16.0.222/16",
            TwoMachines.ADDRESS + "/24",
            "172.16.0.222 ", TwoMachines.ADDRESS + " ", "172.16.0.224", "10.77.0.1", "172.16.0.225",
            "10.77.0.2",
            "192.168.182.100", TwoMachines.ADDRESS, "192.168.182.141", "10.77.0.1", "192.168.182.142",
            "10.77.0.2",
            "ens160", "eth0", "/scripts/", "/usr/local/sbin/", "=/usr/bin", "=/usr/local/sbin");

    private TwoMachines site;

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void theAzureEndpointFollowsAStopACutAndAPowerOff() throws IOException {
        start(TwoMachines.MACHINES.withSystemd());
        var script = lines("002", 149, 254).replace("/var/log/", "/run/site/");
        for (var node : Map.of("n1", "n2", "n2", "n1").entrySet()) {
            install(node.getKey(), "/etc/init.d/AzureEndpoint", script.replace("VM1", node.getValue()));
            install(node.getKey(), "/usr/local/sbin/azure", BundledScript.of(TwoMachines.class, "azure.sh"));
            // Systemd makes a unit of the script, which is "active" for ever.
            site.type(node.getKey(), "/bin/systemctl daemon-reload; /bin/systemctl cat AzureEndpoint");
        }
        site.importHaresources(lines("002", 139, 139).replace("VM1", "n1").strip());
        site.declareWithoutData("AzureEndpoint");
        awaitEndpoint("n1");

        site.test.crm(site.test.node("n1"), "cluster", "stop");
        awaitEndpoint("n2");
        site.test.mend();
        awaitEndpoint("n1");

        site.test.node("n1").cutLink();
        awaitEndpoint("n2");
        site.test.node("n1").healLink();
        awaitEndpoint("n1");

        site.test.node("n1").kill9();
        awaitEndpoint("n2");
    }

    @Test
    void theHavipsBalancerFollowsAPowerOff() throws IOException {
        start(TwoMachines.MACHINES);
        site.httpd("start", "n1", "n2");
        site.importKeepalived(lines("003", 47, 94), lines("003", 95, 142));
        var client = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        site.awaitAnswer(client, "n1");

        site.test.node("n1").kill9();

        site.awaitAnswer(client, "n2");
        site.test.await("n2 balances to its own server", ClusterUnderTest.START,
                () -> site.type("n2", "ipvsadm -Ln").contains("10.77.0.2:80"));
        site.awaitAnswer(client, "n2");
    }

    /** The master's file misspells both scripts. With that, keepalived fails the article's test too. */
    @Test
    void theAddressFollowsHttpdOnceTwoNamesAreMended() throws IOException {
        start(TwoMachines.MACHINES);
        install("n1", "/usr/local/sbin/check_ht.sh", lines("004", 469, 473));
        for (var node : List.of("n1", "n2")) {
            install(node, "/usr/local/sbin/notify.sh", lines("004", 543, 562));
            // On these kernels ps finds no boot time, which only its column of start times needs.
            install(node, "/usr/local/sbin/ps", "#!/bin/sh\nexec /bin/ps -eo user,pid,args\n");
        }
        site.httpd("start", "n1", "n2");
        // The interval is also the check's timeout, and its seven processes need more than 1 s on these
        // machines.
        site.importKeepalived(
                lines("004", 478, 535).replace("check_h.", "check_ht.").replace("notufy", "notify")
                        .replace("interval 1", "interval 5"),
                lines("004", 568, 617));
        var client = site.test.lab().poll(TwoMachines.ADDRESS, 80);
        site.awaitAnswer(client, "n1");
        site.test.await("the standby has stopped its httpd", ClusterUnderTest.START,
                () -> !site.test.node("n2").exec("test", "-e", "/run/site/httpd.pid").succeeded());

        site.httpd("stop", "n1");
        site.awaitAnswer(client, "n2");

        site.httpd("start", "n1");
        site.awaitAnswer(client, "n1");
    }

    private void start(LabPlan plan) throws IOException {
        site = new TwoMachines(plan);
        site.start();
    }

    /** These lines of the article whose file name begins so. */
    private static String lines(String article, int first, int last) throws IOException {
        var folder = System.getenv("QUORATE_ARTICLES");
        assertThat(folder).as("the articles' folder, as in ./verify --recipes FOLDER").isNotNull();
        try (var files = Files.newDirectoryStream(Path.of(folder), article + "_*.txt")) {
            var text = String.join("\n",
                    Files.readAllLines(files.iterator().next()).subList(first - 1, last));
            for (var word : IN_THE_LAB.entrySet()) {
                text = text.replace(word.getKey(), word.getValue());
            }
            return text + "\n";
        }
    }

    private void install(String name, String file, String text) throws IOException {
        var node = site.test.node(name);
        var copy = node.disk().resolve("script");
        Files.writeString(node.seenFromHere(copy), text);
        site.type(name, "install " + copy + " " + file);
    }

    private void awaitEndpoint(String node) {
        site.test.await("the endpoint is only on " + node, ClusterUnderTest.START, () -> site.test.node(node)
                .exec("cat", "/run/shared/endpoints").text().strip().equals(node + " tcp-3306-3306"));
    }
}
