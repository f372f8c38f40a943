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
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the alert agents against receivers on the loopback address. */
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

    @Test
    void theMailHasTheTextAndNoHeaderFromIt() throws IOException, InterruptedException {
        var heard = new ArrayList<String>();
        try (var server = listen()) {
            var agent = start("mail", "ops@example.org", "server",
                    "smtp://127.0.0.1:" + server.getLocalPort());
            try (var peer = server.accept()) {
                var lines = new BufferedReader(
                        new InputStreamReader(peer.getInputStream(), StandardCharsets.UTF_8));
                reply(peer, "220 test");
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    heard.add(line);
                    if (!heard.contains("DATA") || heard.contains(".") || line.equals("DATA")) {
                        reply(peer, line.equals("DATA") ? "354 go on" : "250 ok");
                    }
                }
            }
            assertThat(agent.waitFor()).isZero();
        }
        assertThat(heard)
                .contains("RCPT TO:<ops@example.org>", "Subject: [critical] n1: " + TEXT.replace('\n', ' '))
                .noneMatch(line -> line.startsWith("Bcc"));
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
            assertThat(agent.waitFor()).isZero();
        }
    }

    @Test
    void anEventBelowTheLevelIsDroppedAndAWrongLevelIsRefused() throws IOException, InterruptedException {
        assertThat(start("webhook", "no-url://", "level", "critical", "CRM_alert_rc", "0").waitFor())
                .isZero();
        assertThat(start("webhook", "no-url://", "level", "loud").inputReader().readLine())
                .contains("expected info, warning or critical");
    }
}
