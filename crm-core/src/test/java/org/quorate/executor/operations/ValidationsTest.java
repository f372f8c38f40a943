package org.quorate.executor.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Objection;
import org.quorate.executor.ExecutorFixture;
import org.quorate.model.AgentName;

class ValidationsTest {

    @Test
    void validatesEachAgentEvenIfOneHangs(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            var agent = shop.describedAgent("picky", """
                    case $1:$OCF_RESKEY_how in
                    meta-data:) echo '<resource-agent name="picky"><actions>
                        <action name="validate-all" timeout="20s"/></actions></resource-agent>' ;;
                    validate-all:hang) sleep 1000 ;;
                    validate-all:wrong) echo "ocf-exit-reason:no /dev/sdz" >&2; exit 5 ;;
                    esac""");

            var objections = shop.executor.validations()
                    .of(List.of(call(agent, "hang").within(Duration.ofMillis(200)),
                            call(agent, "well"), call(agent, "wrong"),
                            call(AgentName.ocf("quorate", "none"), "")));

            assertThat(objections).extracting(Objection::kind).containsExactly(Objection.Kind.UNANSWERED,
                    Objection.Kind.INVALID, Objection.Kind.NO_AGENT);
            assertThat(objections.get(1).why()).isEqualTo("no /dev/sdz");
        }
    }

    private static AgentCall call(AgentName agent, String how) {
        return ExecutorFixture.call(agent, AgentAction.VALIDATE_ALL, Map.of("how", how));
    }
}
