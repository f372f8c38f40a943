package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Notify scripts are called as keepalived calls them. */
@Tag("clusters")
class NotifyTest {

    private Namespace node;
    private Path heard;
    private String script;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
        heard = folder.resolve("heard");
        var file = Files.writeString(folder.resolve("notify.sh"), "#!/bin/sh\necho \"$*\" >>" + heard + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        script = file.toString();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void awaitLines(int count) {
        await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(5))
                .until(() -> Files.exists(heard) && Files.readAllLines(heard).size() >= count);
    }

    @Test
    void notifiesEachChangeOnceWithKeepalivedArguments() throws IOException {
        var parameters = new String[]{"notify_master=" + script + " \"to master\"",
                "notify_backup=" + script + " off",
                "notify=" + script + " own", "name=VI 1", "priorities=n1=150 n2=90", "CRM_meta_on_node=n2"};

        assertThat(node.agent("Notify", "monitor", parameters).status()).isEqualTo(7);
        assertThat(node.agent("Notify", "stop", parameters)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(node.agent("Notify", "start", parameters)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(node.agent("Notify", "start", parameters).status()).isZero();
        assertThat(node.agent("Notify", "monitor", parameters).status()).isZero();
        awaitLines(2);
        assertThat(node.agent("Notify", "stop", parameters).status()).isZero();
        awaitLines(4);

        assertThat(Files.readAllLines(heard)).containsExactly("to master", "own INSTANCE VI 1 MASTER 90",
                "off",
                "own INSTANCE VI 1 BACKUP 90");
    }

    @Test
    void aPairTellsEveryStateOnceAndInOrder() throws IOException {
        var member = List.of("shared=vi", "faults=!down", "notify=sleep 0.1; " + script, "name=VI");
        var clone = Stream
                .concat(member.stream(), Stream.of("CRM_meta_clone_max=2", "CRM_meta_interval=1000"))
                .toArray(String[]::new);
        var down = node.fakeAttributes().resolve("down");

        node.agent("Notify", "start", clone);
        Files.writeString(down, "1");
        node.agent("Notify", "monitor", clone);
        node.agent("Notify", "monitor", clone);
        Files.writeString(down, "0");
        node.agent("Notify", "start", member.toArray(String[]::new));
        node.agent("Notify", "stop", clone);
        node.agent("Notify", "stop", member.toArray(String[]::new));

        awaitLines(4);
        assertThat(Files.readAllLines(heard)).extracting(line -> line.split(" ", -1)[2]).containsExactly(
                "FAULT",
                "BACKUP", "MASTER", "STOP");
    }

    @Test
    void theLastCallHasTheNewestPriorityEvenIfTheCheckHasStoppedFirst() throws IOException {
        var clone = new String[]{"shared=vi", "weights=well=-60", "notify=" + script, "name=VI",
                "CRM_meta_clone_max=2", "CRM_meta_interval=1000"};
        var well = Files.writeString(node.fakeAttributes().resolve("well"), "0");

        node.agent("Notify", "start", clone);
        node.agent("Notify", "monitor", clone);
        Files.delete(well);
        node.agent("Notify", "stop", clone);

        awaitLines(2);
        assertThat(Files.readAllLines(heard)).containsExactly("INSTANCE VI BACKUP 100",
                "INSTANCE VI STOP 40");
    }

    @Test
    void aScriptNeitherDelaysNorFailsTheAction() throws IOException {
        assertThat(node.agent("Notify", "start", "notify_master=echo $$ >" + heard + "; exec sleep 1000")
                .status())
                .isZero();
        awaitLines(1);
        assertThat(node.run("kill " + Files.readString(heard).strip()).status()).isZero();
        assertThat(node.agent("Notify", "stop", "notify_backup=/no/such").status()).isZero();
    }

    @Test
    void wrongParametersAreRefused() {
        assertThat(node.agent("Notify", "start", "kind=ROUTER").text())
                .contains("neither INSTANCE nor GROUP");
        assertThat(node.agent("Notify", "start", "priorities=n1").text()).contains("'n1' in priorities");
    }

    @ParameterizedTest
    @CsvSource({"faults=web,FAULT", "faults=other,BACKUP", "CRM_meta_stop_reason=shutdown,STOP",
            "CRM_meta_stop_reason=deleted,DELETED"})
    void writesTheNewStateToTheFifoOnStop(String parameter, String state) throws IOException {
        Files.writeString(node.fakeAttributes().resolve("web"), "0");
        var fifo = node.state().resolve("fifo");
        node.agent("Notify", "start");

        node.agent("Notify", "stop", "fifo=" + fifo, "name=VI_1", parameter);

        assertThat(node.run("timeout 10 cat " + fifo).text())
                .isEqualTo("INSTANCE \"VI_1\" " + state + " 100\n");
    }
}
