package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.api.FakeControl;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;
import org.quorate.membership.NodeName;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;

/** Tests the calls that change or validate the configuration. */
class EditCallsTest extends RoutesFixture {

    @Test
    void commitsAnEditOnceWithAuthorAndMessage() {
        var first = post("/v1/edit", PUT_WEB);
        var again = post("/v1/edit", PUT_WEB);

        assertThat(first.status()).isEqualTo(200);
        assertThat(json(first).whole("version")).isEqualTo(1);
        assertThat(json(again).flag("duplicate", false)).isTrue();
        var change = json(get("/v1/cib")).field("history").items().getFirst();
        assertThat(change.text("user")).isEqualTo("ann");
        assertThat(change.text("node")).isEqualTo("n1");
        assertThat(change.text("message")).isEqualTo("why");
        assertThat(control.state().cib().version()).isEqualTo(1);
    }

    @Test
    void aNodeThatStillReplaysItsLogCommitsAnEditOnceItHasCaughtUp() {
        int behind = 4 * EditCalls.ATTEMPTS;
        for (int each = 0; each < behind; each++) {
            control.commitElsewhere(new Command.EditConfiguration("earlier" + each, Instant.EPOCH,
                    new Origin("bob", "n2", ""), "", -1,
                    List.of(new ConfigurationEdit.SetNodeAttribute(FakeControl.N2, "a" + each, "1"))));
        }

        var reply = post("/v1/edit", PUT_WEB);

        assertThat(reply.status()).isEqualTo(200);
        assertThat(json(reply).whole("version")).isEqualTo(behind + 1);
    }

    @Test
    void newControlCharactersAreRefusedWithTheirPlace() {
        var edit = """
                {"key": "k1", "edits": [{"edit": "put-resource", "resource":
                 {"primitive": "web", "agent": "ocf:quorate:Dummy",
                  "params": [{"values": {"state": "a\\u001b[2Jb\\nc\\td"}}]}}]}""";

        var reply = post("/v1/edit", edit);

        assertThat(reply.status()).isEqualTo(422);
        var problem = json(reply).field("problems").items().getFirst();
        assertThat(problem.text("path")).isEqualTo("primitive web state");
        assertThat(problem.text("message")).startsWith("the value 'a\\x1b[2Jb\\nc\\td' has a control");
    }

    @Test
    void theHistoryOfChangesHasNoSecrets() {
        post("/v1/edit", PUT_WEB.replace("\"why\"", "\"primitive web Dummy params password=geheim\""));

        assertThat(json(get("/v1/cib")).field("history").items().getFirst().text("message"))
                .isEqualTo("primitive web Dummy params password=******");
    }

    @Test
    void refusesAnInvalidEditWholeWithEveryProblem() {
        var reply = post("/v1/edit", """
                {"edits": [{"edit": "put-resource",
                            "resource": {"primitive": "a", "agent": "ocf:quorate:Dumy"}},
                           {"edit": "put-resource",
                            "resource": {"primitive": "b", "agent": "ocf:quorate:Dummy",
                            "params": [{"values": {"x": "1"}}]}},
                           {"edit": "set-values", "section": "properties",
                            "values": {"values": {"batch-limit": "x"}}},
                           {"edit": "put-resource", "resource": {"group": "g", "members": ["aa"]}}]}""");

        assertThat(reply.status()).isEqualTo(422);
        assertThat(problems(reply)).containsExactly(
                "group g: there is no resource 'aa'; did you mean 'a'?",
                "property batch-limit: 'x' is not a number from -1 to 10000",
                "primitive a: there is no agent ocf:quorate:Dumy; did you mean 'ocf:quorate:Dummy'?",
                "primitive b params x: agent ocf:quorate:Dummy has no parameter 'x'");
        assertThat(control.state().cib().version()).isZero();
    }

    @Test
    void refusesAnEditOfAnOlderVersion() {
        post("/v1/edit", PUT_WEB);

        var late = post("/v1/edit", PUT_WEB.replace("\"k1\"", "\"k2\", \"baseVersion\": 0"));

        assertThat(late.status()).isEqualTo(409);
    }

    @Test
    void reportsACommandThatWasNotAgreed() {
        control.disagree();

        assertThat(post("/v1/edit", PUT_WEB).status()).isEqualTo(503);
    }

    @Test
    void verifiesWithoutCommitting() {
        var good = post("/v1/verify", PUT_WEB.replaceFirst("\"key\".*\"crm\", ", ""));
        var bad = post("/v1/verify", "{\"configuration\": {\"resources\": [{\"group\": \"g\"}]}}");

        assertThat(json(good).field("problems").items()).isEmpty();
        assertThat(problems(bad)).containsExactly("group g: a group needs at least one member");
        assertThat(bad.status()).isEqualTo(200);
        assertThat(control.state().cib().version()).isZero();
    }

    private static final String MAKE_DISK = """
            {"edits": [{"edit": "put-resource", "resource": {"primitive": "disk",
                        "agent": "ocf:quorate:Stateful", "meta": [{"values": {"isolation": "fence"}}]}},
                       {"edit": "put-resource", "resource": {"clone": "disks", "member": "disk",
                        "meta": [{"values": {"promotable": "true"}}]}}]""";

    @Test
    void unprotectedSharedDataNeedsForce() {
        var refused = post("/v1/edit", MAKE_DISK + "}");
        var forced = post("/v1/edit", MAKE_DISK + ", \"force\": true}");
        var next = post("/v1/edit", PUT_WEB);

        assertThat(refused.status()).isEqualTo(422);
        assertThat(problems(refused).getFirst()).startsWith("primitive disk: ").contains("watchdog = auto",
                "stonith:", "--force");
        assertThat(json(forced).list("warnings", each -> each)).isNotEmpty();
        assertThat(next.status()).isEqualTo(200);
    }

    @Test
    void warnsOnceOfAnUnknownNodeAndNeverOfAMember() {
        post("/v1/edit", PUT_WEB);
        var location = """
                {"edits": [{"edit": "put-constraint", "constraint":
                 {"location": "%s", "resource": "web", "node": "%s", "score": "10"}}]}""";

        var member = post("/v1/edit", location.formatted("l", "n2"));
        var unknown = post("/v1/edit", location.formatted("m", "n22"));
        var next = post("/v1/edit", location.formatted("n", "n1"));

        assertThat(nodesMissing(member)).isEmpty();
        assertThat(nodesMissing(unknown)).containsExactly("location m");
        assertThat(nodesMissing(next)).isEmpty();
    }

    private static List<String> nodesMissing(Reply reply) {
        return json(reply).list("warnings", each -> each).stream()
                .filter(each -> each.text("message").startsWith("there is no node"))
                .map(each -> each.text("path")).toList();
    }

    @Test
    void aNewFeatureIsRefusedUntilAllNodesAreUpgraded() {
        control.beInARollingUpgrade(new NodeName("n3"));

        var reply = post("/v1/edit", MAKE_DISK.replace("fence", "watchdog") + ", \"force\": true}");

        assertThat(problems(reply)).singleElement().asString().contains("n3", "upgrade");
        assertThat(problems(post("/v1/edit", PUT_WEB.replace("Dummy", "mysqld"))))
                .anySatisfy(problem -> assertThat(problem).contains("ocf:quorate:mysqld", "n3", "upgrade"));
    }

    @Test
    void reportsUnreachableRolesAndIneffectiveOptions() {
        var reply = post("/v1/edit", """
                {"edits": [{"edit": "put-resource",
                            "resource": {"primitive": "a", "agent": "ocf:quorate:Dummy"}},
                           {"edit": "put-resource", "resource": {"clone": "as", "member": "a",
                            "meta": [{"values": {"promotable": "true", "promoted-max": "2"}}]}},
                           {"edit": "put-resource",
                            "resource": {"primitive": "b", "agent": "ocf:quorate:Dummy"}},
                           {"edit": "put-constraint", "constraint": {"colocation": "k", "score": "INFINITY",
                            "dependent": {"resource": "b"},
                            "primary": {"resource": "b", "role": "Promoted"}}},
                           {"edit": "set-values", "section": "properties",
                            "values": {"values": {"transition-delay": "5s",
                                                  "stonith-watchdog-timeout": "10s"}}}]}""");

        assertThat(problems(reply)).anySatisfy(problem -> assertThat(problem).contains("exclusivity="))
                .anySatisfy(problem -> assertThat(problem).contains("cannot be promoted"))
                .anySatisfy(problem -> assertThat(problem).contains("'b' is never Promoted"))
                .anySatisfy(problem -> assertThat(problem).contains("transition-delay=5s"))
                .anySatisfy(problem -> assertThat(problem).contains("not every node has a watchdog"));
    }

    @Test
    void onlyTheBeginningOfALongClientsNameIsKept() {
        post("/v1/edit", PUT_WEB.replace("\"crm\"", "\"" + "c".repeat(500_000) + "\""));

        assertThat(control.state().cib().history().getLast().origin().client()).hasSize(203);
    }

    @Test
    void aCommitThatIsTooLargeInvitesNoRetry() {
        var reply = commit(IntStream.range(0, 30)
                .mapToObj(number -> "property set" + number + ": text=" + "x".repeat(39_000))
                .collect(Collectors.joining("\n")));

        assertThat(reply.status()).isEqualTo(413);
        assertThat(control.state().cib().version()).isZero();
    }

    @Test
    void anEscapeThatIsNotUtf8IsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> get("/v1/why?resource=gr%FCn"));
    }
}
