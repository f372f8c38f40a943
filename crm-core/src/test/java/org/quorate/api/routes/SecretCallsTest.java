package org.quorate.api.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Rights;
import org.quorate.api.FakeControl;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.codec.JsonAt;
import org.quorate.executor.PlainVault;
import org.quorate.model.NvSet;
import org.quorate.model.ResourceId;
import org.quorate.state.Access;

/** Resource secrets are sealed in the configuration and shown only on request. */
class SecretCallsTest {

    private static final String SEALED = new PlainVault().seal("geheim");

    private final FakeControl control = new FakeControl();
    private final Routes routes = Routes.of(control, InstantSource.system());

    @BeforeEach
    void aResourceWithAPassword() {
        assertThat(post("/v1/edit", """
                {"edits": [{"edit": "put-resource", "resource": {"primitive": "db",
                  "agent": "ocf:quorate:Stateful", "params": [{"values": {"password": "geheim"}}]}}]}""")
                .status()).isEqualTo(200);
    }

    private Reply post(String path, String body) {
        try {
            return routes.answer(new Call(new Caller("ann", Rights.of(Access.Right.ADMIN)),
                    HttpRequest.of("POST", path, body.getBytes(UTF_8), "")));
        } catch (CallRefusal refusal) {
            return refusal.reply();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Reply secret(String doing, String more) {
        return post("/v1/resource/secret", "{\"resource\": \"db\", \"parameter\": \"password\", \"do\": \""
                + doing + "\", \"wait\": \"0s\"" + more + "}");
    }

    private static JsonAt json(Reply reply) {
        return JsonAt.root(reply.body());
    }

    private String stored() {
        return control.state().configuration().primitive(new ResourceId("db")).orElseThrow().params().stream()
                .map(NvSet::values).findFirst().orElseThrow().getOrDefault("password", "(none)");
    }

    @Test
    void aSecretIsStoredSealedAndCanBeUnsealed() {
        var stashed = secret("stash", "");

        assertThat(stashed.status()).isEqualTo(200);
        assertThat(json(stashed).list("have", JsonAt::text)).containsExactly("n1", "n2");
        assertThat(stored()).isEqualTo(SEALED);
        assertThat(json(secret("check", "")).has("lack")).isFalse();
        assertThat(json(secret("show", "")).text("value")).isEqualTo("geheim");
        assertThat(secret("unstash", "").status()).isEqualTo(200);
        assertThat(stored()).isEqualTo("geheim");
        assertThat(json(secret("show", "")).flag("clear", false)).isTrue();
    }

    @Test
    void aValueThatIsSetAgainChangesNothing() {
        secret("set", ", \"value\": \"neu\"");
        var version = control.state().cib().version();

        assertThat(json(secret("set", ", \"value\": \"neu\"")).flag("unnecessary", false)).isTrue();
        assertThat(control.state().cib().version()).isEqualTo(version);
        assertThat(json(secret("show", "")).text("value")).isEqualTo("neu");
        assertThat(control.state().cib().history().getLast().message())
                .isEqualTo("resource secret db set password");
    }

    @Test
    void aSecretThatIsDeletedIsGone() {
        secret("stash", "");

        assertThat(secret("delete", "").status()).isEqualTo(200);
        assertThat(stored()).isEqualTo("(none)");
        assertThat(secret("show", "").status()).isEqualTo(404);
    }

    @Test
    void laggingNodesAreNamed() {
        control.late = Set.of(FakeControl.N2);

        var reply = secret("stash", "");

        assertThat(json(reply).list("have", JsonAt::text)).containsExactly("n1");
        assertThat(json(reply).list("lack", JsonAt::text)).containsExactly("n2");
    }

    @ParameterizedTest
    @CsvSource({"set, , is missing", "set, '', cannot be empty", "set, sealed:x, give the value itself",
            "set, a\\u001bb, control character", "check, , as plain text", "shwo, , did you mean 'show'"})
    void invalidRequestsAreRefusedWithAReason(String doing, String value, String why) {
        var reply = secret(doing, value == null ? "" : ", \"value\": \"" + value + "\"");

        assertThat(reply.status()).isGreaterThanOrEqualTo(400);
        assertThat(reply.body().toString()).contains(why);
        assertThat(stored()).isEqualTo("geheim");
    }

    @Test
    void aParameterThatTheClusterReadsCannotBeSealed() {
        var reply = post("/v1/resource/secret", """
                {"resource": "db", "parameter": "pidfile", "do": "set", "value": "/run/x"}""");

        assertThat(reply.status()).isEqualTo(422);
        assertThat(reply.body().toString()).contains("the cluster reads it itself");
    }

    @Test
    void aValueSealedByAnotherClusterIsRefused() {
        var reply = post("/v1/edit",
                """
                {"edits": [{"edit": "put-resource", "resource":
                 {"primitive": "db2", "agent": "ocf:quorate:Stateful",
                  "params": [{"values": {"password": "sealed:other"}}]}}]}""");

        assertThat(reply.status()).isEqualTo(422);
        assertThat(reply.body().toString()).contains("primitive db2 params password",
                "was sealed in another cluster");
    }

    @Test
    void pacemakerFileSecretsMustBeSetAgain() {
        var reply = post("/v1/edit", """
                {"edits": [{"edit": "put-resource", "resource":
                 {"primitive": "db2", "agent": "ocf:quorate:Stateful",
                  "params": [{"values": {"password": "lrm://"}}]}}]}""");

        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.body().toString()).contains("primitive db2 params password", "crm resource secret");
    }

}
