package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.ExitStatus;

class SimulateTest extends SimulateFixture {

    @Test
    void printsTheTransitionAndTheResultingState() {
        assertThat(simulate("--input", file("cluster.crm").toString())).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).containsExactly("Transition:",
                "  Start      web                  on n1: it should run and runs nowhere", "",
                "Nodes after it:", "  n1                   online", "  n2                   online", "",
                "Resources after it:", "  web                  Started on n1");
        assertThat(screen.err).isEmpty();
    }

    @Test
    void namesTheLostNodeAsTheReasonForAStart() {
        var cib = started();

        assertThat(simulate("--input", cib, "--node-down", "n1")).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).contains("  Start      web                  on n2: node n1 is lost");
    }

    @Test
    void saysThatNothingStartsWithoutAFenceDevice() throws IOException {
        Files.writeString(file("cluster.crm"), "node n1\nprimitive web Dummy\n");

        simulate("--input", file("cluster.crm").toString());

        assertThat(screen.out).contains("  web                  stopped: fencing is on and there is no fence"
                + " device (configure one, or set fencing-enabled=false)");
    }

    @Test
    void continuesFromASavedSimulation() {
        simulate("--input", started());

        assertThat(screen.out).startsWith("Nothing is to be done.");
    }

    @Test
    void simulatesStandbyAndShowsScores() {
        var input = started();

        simulate("--input", input, "--node-standby", "n1", "--scores");

        assertThat(screen.out)
                .anyMatch(line -> line.startsWith("  Move       web                  from n1 to n2: "))
                .contains("  n1                   standby", "  web                  Started on n2")
                .anyMatch(line -> line.matches("  web +n1 +-?\\w+ .*location l 10.*"));
    }

    @Test
    void letsAnOperationFail() {
        simulate("--input", started(), "--resource-failed=web", "--operation-fails=web_start_0@n1=1");

        assertThat(screen.out).contains("  web                  Started on n1 -- failed");
    }

    @Test
    void aSavedFailureExpiresAfterTheFailureTimeout() throws IOException {
        Files.writeString(file("cluster.crm"),
                CONFIGURATION.replace("Dummy", "Dummy meta migration-threshold=1"
                        + " failure-timeout=60s"));
        var failed = file("failed.xml").toString();

        simulate("--input", started(), "--resource-failed=web", "--date", "2030-01-01T10:00:00Z", "--save",
                failed);
        assertThat(screen.out).contains("  web                  Started on n2");
        simulate("--input", failed, "--date", "2030-01-01T10:10:00Z");

        assertThat(screen.out).contains("  web                  Started on n1");
    }

    @Test
    void answersInJson() {
        simulate("--input", file("cluster.crm").toString(), "--format", "json", "--scores");

        var answer = JsonAt.root(
                Json.read(String.join("", screen.out).getBytes(java.nio.charset.StandardCharsets.UTF_8)));
        assertThat(answer.text("name")).isEqualTo("cluster");
        assertThat(answer.field("final").field("resources").texts("web")).containsEntry("n1", "Started");
        assertThat(answer.list("transition_summary", change -> change.text("action")))
                .containsExactly("Start");
        assertThat(answer.list("scores", score -> score.text("rsc"))).contains("web");
    }

    @Test
    void readsAConfigurationInJson() throws IOException {
        Files.writeString(file("cib.json"), """
                {"v":1,"version":7,"configuration":{"nodes":[{"node":"n1","attributes":{"values":{}}}],
                 "resources":[],"constraints":[]}}""");

        assertThat(simulate("--input", file("cib.json").toString())).isEqualTo(ExitStatus.DONE);
        assertThat(screen.out).contains("  n1                   online");
    }

    @Test
    void drawsTheTransition() throws IOException {
        simulate("--input", file("cluster.crm").toString(), "--graph", file("t.svg").toString());
        simulate("--input", file("cluster.crm").toString(), "--graph", file("t.dot").toString());

        assertThat(Files.readString(file("t.svg"))).startsWith("<svg ")
                .contains("start web", "monitor web every 10s",
                        "<polyline ")
                .endsWith("</svg>\n");
        assertThat(Files.readString(file("t.dot"))).startsWith("digraph ").contains("start web\\nn1", " -> ");
    }

    @Test
    void simulatesADirectory() throws IOException {
        var inputs = Files.createDirectory(file("in"));
        Files.copy(Path.of(started()), inputs.resolve("good.xml"));
        try (var packed = new GZIPOutputStream(Files.newOutputStream(inputs.resolve("pe-input-7.gz")))) {
            Files.copy(inputs.resolve("good.xml"), packed);
        }
        Files.writeString(inputs.resolve("bad.xml"), "<cib>");
        Files.writeString(inputs.resolve("dates.tsv"), "good\t2030-01-31T12:00:00Z\n");

        assertThat(simulate("--inputs", inputs.toString(), "--out", file("out").toString()))
                .isEqualTo(ExitStatus.REFUSED);

        assertThat(file("out").resolve("pe-input-7.json")).exists();
        assertThat(file("out").resolve("good.json")).content().contains("\"name\":\"good\"");
        assertThat(file("out").resolve("bad.json")).doesNotExist();
        assertThat(screen.err).singleElement().asString().startsWith("error: bad: line 1, column ");
    }

    @Test
    void asksTheDaemonAboutTheLiveCluster() throws IOException {
        var reply = """
                {"v":1,"lines":["Transition:"],"simulation":{"actions":[
                 {"id":"1","op":"stop","rsc":"web","node":"n1"},
                 {"id":"2","op":"start","rsc":"web","node":"n2"}],
                 "precedence":[["1","2"]],"warnings":["odd"]}}""";
        try (var daemon = FakeDaemon.start(_ -> FakeDaemon.Answer.ok(reply))) {
            assertThat(simulate(daemon.socket(), "--live", "--node-lost", "n1", "--operation-fails",
                    "web_start_0@n2=1", "--graph", file("plan.dot").toString())).isEqualTo(ExitStatus.DONE);

            assertThat(daemon.posted("/v1/simulate")).singleElement().asString()
                    .contains("{\"what\":\"node-lost\",\"value\":\"n1\"}", "\"operation\":\"start\"");
            assertThat(screen.out).containsExactly("Transition:");
            assertThat(screen.err).containsExactly("warning: odd");
            assertThat(file("plan.dot")).content().contains("stop web", "start web", "->");
        }
    }

    @Test
    void aDatabaseOnAPromotableCloneStartsWhereItIsPromoted() throws IOException {
        Files.writeString(file("database.crm"), DATABASE);

        assertThat(simulate("--input", file("database.crm").toString())).isEqualTo(ExitStatus.DONE);

        assertThat(screen.err).isEmpty();
        assertThat(screen.out).contains(
                "  Promote    drbd                 from Stopped to alice Promoted: it should run and runs "
                        + "nowhere",
                "  Start      drbd                 on bob: it should run and runs nowhere",
                "  drbd                 Promoted on alice, Unpromoted on bob",
                "  db                   Started on alice", "  vip                  Started on alice");
    }

    @Test
    void explainsAMissingPromotionAndItsStoppedDependents() throws IOException {
        Files.writeString(file("database.crm"), DATABASE.replaceAll("(?m)^location .*", ""));

        simulate("--input", file("database.crm").toString());

        assertThat(screen.out).contains(
                "  drbd                 Unpromoted on alice, Unpromoted on bob: none of data is promoted: "
                        + "its agent has set no promotion score, and no location gives its role Promoted one",
                "  fs                   stopped: colocation service-with-data wants it with data",
                "  db                   stopped: it follows fs in group service");
    }

    @Test
    void ignoresAclsAndAlerts() throws IOException {
        Files.writeString(file("alert.crm"), CONFIGURATION + "alert a /bin/true\nrole r read xpath:/cib\n");

        assertThat(simulate("--input", file("alert.crm").toString())).isEqualTo(ExitStatus.DONE);

        Files.writeString(file("alert.crm"), CONFIGURATION + "monitor none 20s\n");
        assertThat(simulate("--input", file("alert.crm").toString())).isEqualTo(ExitStatus.REFUSED);
    }
}
