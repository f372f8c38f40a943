package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the alert agents against receivers on the loopback address. */
@Tag("clusters")
class AlertAgentsTest {

    private static final String TEXT = "quorum is lost; \"$(id)\" \\ <b>\nBcc: x";
    private static final int LIMIT_MS = 20_000;

    private static Process start(String agent, String recipient, String... more) throws IOException {
        var builder = new ProcessBuilder("alerts/" + agent).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of("CRM_alert_kind", "quorum", "CRM_alert_node", "n1", "CRM_alert_rc", "1",
                        "CRM_alert_desc", TEXT, "CRM_alert_recipient", recipient, "no_proxy", "*"));
        for (int i = 0; i < more.length; i += 2) {
            builder.environment().put(more[i], more[i + 1]);
        }
        return builder.start();
    }

    private static ServerSocket listen() throws IOException {
        var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        server.setSoTimeout(LIMIT_MS);
        return server;
    }

    private static void reply(Socket peer, String text) throws IOException {
        peer.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theWebhookPostsTheTextAsJson() throws IOException, InterruptedException {
        try (var server = listen()) {
            var agent = start("webhook", "http://127.0.0.1:" + server.getLocalPort() + "/hook?a=[1]");
            try (var peer = server.accept()) {
                reply(peer, "HTTP/1.1 204 No Content\r\n");

                assertThat(new String(peer.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .startsWith("POST /hook?a=[1] ")
                        .contains("{\"text\": \"n1: quorum is lost; \\\"$(id)\\\" \\\\ <b> Bcc: x\", "
                                + "\"severity\": \"critical\",");
            }
            assertThat(agent.waitFor()).isZero();
        }
    }

    private static String request(ServerSocket server, String answer) throws IOException {
        try (var peer = server.accept()) {
            reply(peer, "HTTP/1.1 " + answer + "\r\nContent-Length: 0\r\nConnection: close\r\n");
            return new String(peer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 307, 308, 503})
    void theWebhookPostsAgainAfterARedirectOrAnOutage(int status) throws IOException, InterruptedException {
        try (var server = listen()) {
            var agent = start("webhook", "http://127.0.0.1:" + server.getLocalPort(), "CRM_alert_cluster",
                    "shop");
            request(server, status + " Elsewhere\r\nLocation: /new");

            assertThat(request(server, "200 OK")).startsWith("POST ").contains("cluster shop: n1: quorum");
            assertThat(agent.waitFor()).isZero();
        }
    }

    @Test
    void theWebhookFailsIfNobodyTakesTheEvent() throws IOException, InterruptedException {
        try (var server = listen()) {
            var agent = start("webhook", "http://127.0.0.1:" + server.getLocalPort());
            request(server, "302 Nowhere");

            assertThat(agent.inputReader().readLine()).endsWith("HTTP 302");
            assertThat(agent.waitFor()).isOne();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slack       | {"text": "[critical] n1: &lt;!all&gt; &amp;", "mrkdwn": false}
            google-chat | {"text": "[critical] n1: \\u2039!all\\u203a &"}
            teams       | [{"type": "TextRun", "text": "[critical] n1: <!all> &"}]}]}}]}
            """)
    void aChatGetsItsOwnFormatAndNoMention(String format, String end)
            throws IOException, InterruptedException {
        try (var server = listen()) {
            var agent = start("webhook", "http://127.0.0.1:" + server.getLocalPort(), "format", format,
                    "CRM_alert_desc", "<!all> &");

            assertThat(request(server, "200 OK")).endsWith(end);
            assertThat(agent.waitFor()).isZero();
        }
    }

    /** What a relay hears that offers STARTTLS, and then cannot begin it. No file can be written. */
    private static List<String> mailed(String starttls, int exit) throws IOException, InterruptedException {
        var heard = new ArrayList<String>();
        try (var server = listen()) {
            var agent = start("mail", "ops@example.org, night@example.org", "starttls", starttls, "server",
                    "smtp://127.0.0.1:" + server.getLocalPort(), "TMPDIR", "/proc/no-room");
            try (var peer = server.accept()) {
                var lines = new BufferedReader(
                        new InputStreamReader(peer.getInputStream(), StandardCharsets.UTF_8));
                reply(peer, "220 test");
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    heard.add(line);
                    if (!heard.contains("DATA") || heard.contains(".") || line.equals("DATA")) {
                        reply(peer, relayAnswer(line));
                    }
                }
            }
            assertThat(agent.waitFor()).isEqualTo(exit);
        }
        return heard;
    }

    private static String relayAnswer(String line) {
        return switch (line.split(" ", -1)[0]) {
            case "EHLO" -> "250-test\r\n250 STARTTLS";
            case "STARTTLS" -> "454 not now";
            case "DATA" -> "354 go on";
            default -> "250 ok";
        };
    }

    @Test
    void theMailHasTheTextAndNoHeaderFromIt() throws IOException, InterruptedException {
        assertThat(mailed("", 0))
                .contains("STARTTLS", "RCPT TO:<ops@example.org>", "RCPT TO:<night@example.org>",
                        "Subject: [critical] n1: " + TEXT.replace('\n', ' '))
                .anyMatch(line -> line.startsWith("Message-ID: <"))
                .noneMatch(line -> line.startsWith("Bcc"));
    }

    @Test
    void noMailGoesInTheClearIfTlsIsRequired() throws IOException, InterruptedException {
        assertThat(mailed("required", 64)).contains("STARTTLS").doesNotContain("DATA");
    }

    @Test
    void theTrapHasTheCommunityAndTheText() throws IOException, InterruptedException {
        try (var receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            receiver.setSoTimeout(LIMIT_MS);
            var agent = start("snmp", "127.0.0.1:" + receiver.getLocalPort(), "community", "night-shift");
            var packet = new DatagramPacket(new byte[1500], 1500);
            receiver.receive(packet);

            assertThat(new String(packet.getData(), StandardCharsets.ISO_8859_1)).contains("night-shift",
                    TEXT.replace('\n', ' '));
            assertThat(HexFormat.of().formatHex(packet.getData())).as("1.3.6.1.4.1.32723.2.1")
                    .contains("060a2b0601040181ff530201");
            assertThat(agent.waitFor()).isZero();
        }
    }

    @Test
    void theMibNamesTheTrapAndItsFields() throws IOException {
        var names = new ProcessBuilder("snmptranslate", "-m", "../config-examples/monitoring/QUORATE-MIB.txt",
                ".1.3.6.1.4.1.32723.2.1", ".1.3.6.1.4.1.32723.1.4", ".1.3.6.1.4.1.32723.1.9")
                .redirectErrorStream(true).start();

        assertThat(names.inputReader().lines()).containsSubsequence("QUORATE-MIB::quorateEvent",
                "QUORATE-MIB::quorateText", "QUORATE-MIB::quorateValue");
    }

    @Test
    void anEventBelowTheLevelIsDroppedAndAWrongLevelIsRefused() throws IOException, InterruptedException {
        assertThat(start("webhook", "no-url://", "level", "critical", "CRM_alert_rc", "0").waitFor())
                .isZero();
        assertThat(start("webhook", "no-url://", "level", "loud").inputReader().readLine())
                .contains("expected info, warning or critical");
    }

    @ParameterizedTest
    @CsvSource({"node, 0, CRM_alert_detail, 1, info", "node, 0, CRM_alert_task, '', warning",
            "incident, 0, CRM_alert_task, '', warning", "incident, 0, CRM_alert_task, drill, info",
            "incident, 2, CRM_alert_task, drill, critical"})
    void aDetailOrADrillThatEndedWellIsNoWarning(String kind, String code, String name, String value,
            String severity) throws IOException, InterruptedException {
        try (var server = listen()) {
            var agent = start("webhook", "http://127.0.0.1:" + server.getLocalPort(), "level", "info",
                    "CRM_alert_kind", kind, "CRM_alert_rc", code, name, value);

            assertThat(request(server, "200 OK")).contains("\"severity\": \"" + severity + "\"");
            assertThat(agent.waitFor()).isZero();
        }
    }
}
