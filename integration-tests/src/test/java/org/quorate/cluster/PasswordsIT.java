package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;

/** Plants a password in a live cluster, and searches what leaves it. PlantedPasswordTest has the routes. */
class PasswordsIT {

    private static final String PASSWORD = "geheim-4711";
    private static final List<String> VIEWS = List.of("status", "status --json", "status nagios",
            "resource why db", "cluster health", "history log", "history events", "history incident");

    @AutoClose
    private ClusterUnderTest test;

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2"), List.of("arb"),
                node -> must(node, BundledScript.of(PasswordsIT.class, "talkative.sh")));
    }

    @Test
    void noLogAlertViewOrReportTellsIt() throws IOException {
        var node = test.node("n1");

        must(node, """
                cat >planted.crm <<END
                alert tell /run/tell select nodes resources attributes { api_token } to /run/told
                alert mute /bin/false attributes community=$0 to https://chat.example.org/hook/$0
                primitive db ocf:site:Talkative description="password=$0" \\
                    params password=$0 opts="--user=root --password=$0-2"
                END
                """);
        test.crm(node, "configure", "load", "update", node.disk() + "/planted.crm");

        test.await("an alert has told of the failure", ClusterUnderTest.RECOVERY,
                () -> must(node, "cat /run/told").contains("login with ****** failed"));
        test.awaitSettled();
        for (var view : VIEWS) {
            assertThat(test.cluster().crm(node, Map.of(), List.of(view.split(" "))).text()).as(view)
                    .contains("db").doesNotContain(PASSWORD);
        }
        // Root sees these in the status.
        test.crm(node, "node", "attribute", "n1", "set", "bmc_password", PASSWORD);
        test.crm(node, "node", "status-attr", "n1", "set", "api_token", PASSWORD);
        test.await("an alert has told of the attribute", ClusterUnderTest.RECOVERY,
                () -> must(node, "cat /run/told").contains("api_token"));
        for (var each : test.lab().nodes()) {
            assertThat(test.log(each) + must(each, "cat /run/told")).doesNotContain(PASSWORD);
        }
        test.crm(node, "report", node.disk() + "/outage");
        assertThat(must(node, "tar -xOf outage.tar.gz")).contains("login with ****** failed")
                .doesNotContain(PASSWORD);
    }

    /** The lines have the password as $0. */
    private static String must(LabNode node, String lines) throws IOException {
        var said = node.exec("sh", "-ec", "cd " + node.disk() + "\n" + lines, PASSWORD);
        assertThat(said.exit()).as(said.text()).isZero();
        return said.text();
    }
}
