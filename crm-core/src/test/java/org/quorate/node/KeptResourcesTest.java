package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.decision.StopgapPlan;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Activity;
import org.quorate.state.Story;

/** The survivor of a pair monitors what it keeps, and restarts it in place. */
class KeptResourcesTest {

    private static final Duration LONG = KeptResources.PATIENCE.plusSeconds(2);

    private OneNode node = OneNode.ofPair();
    private final Set<String> running = new TreeSet<>();
    private final Map<String, Long> monitors = new TreeMap<>();
    private final List<String> changes = new ArrayList<>();

    private void run(String resource) {
        node.running(resource);
        running.add(resource);
        long life = node.local.mine().value();
        node.given(Story.fresh(Story.monitor("n1", life, resource)));
        monitors.put(resource, node.all(NodeEffect.StartMonitor.class).getFirst().ticket());
        node.tell(report(resource));
        node.commit();
    }

    private NodeEvent report(String resource) {
        return new NodeEvent.MonitorReported(monitors.getOrDefault(resource, 0L), look(resource),
                Duration.ZERO);
    }

    private AgentOutcome look(String resource) {
        return new AgentOutcome.Exited(running.contains(resource) ? ExitCode.OK : ExitCode.NOT_RUNNING, "",
                "");
    }

    private AgentOutcome perform(AgentCall call) {
        if (call.action() == AgentAction.MONITOR) {
            return look(call.resource());
        }
        changes.add(call.action().word() + " " + call.resource());
        var _ = call.action() == AgentAction.START
                ? running.add(call.resource())
                : running.remove(call.resource());
        return new AgentOutcome.Exited(ExitCode.OK, "", "");
    }

    /** Acts as the executor and the scheduler. The log answers nothing. */
    private void follow(List<NodeEffect> first) {
        var open = new ArrayDeque<>(first);
        while (!open.isEmpty()) {
            open.addAll(switch (open.remove()) {
                case NodeEffect.RunAction(var action, var call) ->
                    node.tell(new NodeEvent.ActionEnded(action, perform(call), Duration.ZERO));
                case NodeEffect.StartMonitor(var ticket, var call, _) -> {
                    monitors.put(call.resource(), ticket);
                    yield node.tell(report(call.resource()));
                }
                case NodeEffect.Decide(var question) ->
                    node.tell(
                            new NodeEvent.Decided(StopgapPlan.of(question, Story.NOON.plusNanos(node.now))));
                default -> List.<NodeEffect>of();
            });
        }
    }

    private void crash(String resource) {
        running.remove(resource);
        follow(node.tell(report(resource)));
        follow(node.pass(LONG));
    }

    private Activity shown(String resource) {
        return Objects.requireNonNull(
                node.local.stopgap().orElseThrow().knownWithKept().get(new ResourceId(resource)))
                .activity();
    }

    private void restartDaemon() {
        node = node.next(new Inheritance(node.orders(), Set.of()));
        node.observeState();
        follow(node.pass(LONG));
    }

    @Test
    void aHealthyServiceCostsNoIncarnation() {
        run("db");
        follow(node.pass(LONG));

        assertThat(node.local.phase()).isInstanceOf(LocalState.Phase.In.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "primitive power stonith:fence_ipmilan params pcmk_host_list=n1,n2"})
    void aCrashedServiceIsRestartedEachTime(String device) {
        if (!device.isEmpty()) {
            node.story.crm(device);
        }
        run("db");
        node.pass(LONG);
        crash("db");
        crash("db");

        assertThat(changes).containsExactly("stop db", "start db", "stop db", "start db");
        assertThat(shown("db")).isInstanceOf(Activity.Active.class);
    }

    @Test
    void itIsMonitoredBesideAnAtLeastOneResource() {
        node.story.configure(Story.primitive("vip", "exclusivity", "at-least-one"));
        run("db");
        node.pass(LONG);
        follow(node.tell(new NodeEvent.Unheard(true, new TreeMap<>())));
        crash("db");

        assertThat(changes).containsExactly("start vip", "stop db", "start db");
    }

    @Test
    void aHealthyServiceIsNotStoppedForWhatRanOnThePeer() {
        node.story.configure(Story.primitive("web"));
        run("db");
        run("web");
        node.story.configure(Story.primitive("far"));
        node.story.crm("location there far -inf: n1", "order after Mandatory: far web");
        node.observeState();
        node.pass(LONG);
        crash("db");

        assertThat(changes).containsExactly("stop db", "start db");
    }

    /** The peer may have the result of the stop, and the log's order to start. */
    @Test
    void whatThisNodeHasStoppedStaysStopped() {
        run("db");
        node.given(Story.fresh(Story.stop("n1", node.local.mine().value(), "db")));
        follow(node.effects);
        follow(node.pass(LONG));

        assertThat(changes).containsExactly("stop db");
        assertThat(shown("db")).isInstanceOf(Activity.Inactive.class);
    }

    @Test
    void aStartDoesNotUndoAFencingOfTheStorage() {
        node.story
                .crm("primitive disk stonith:fence_scsi params pcmk_host_list=n1,n2 meta provides=unfencing");
        run("db");
        node.pass(LONG);
        crash("db");

        assertThat(changes).isEmpty();
        assertThat(shown("db")).isInstanceOf(Activity.Failing.class);
    }

    @Test
    void aNewDaemonRestartsWhatItHasSeenRunning() {
        run("db");
        restartDaemon();
        crash("db");

        assertThat(changes).containsExactly("stop db", "start db");
    }

    /** It cannot know whether the last daemon has stopped it for a move. */
    @Test
    void aNewDaemonDoesNotStartWhatItFindsStopped() {
        run("db");
        running.clear();
        restartDaemon();

        assertThat(changes).isEmpty();
        assertThat(shown("db")).isInstanceOf(Activity.Inactive.class);
    }
}
