package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;
import org.quorate.codec.Json;
import org.quorate.executor.PlainVault;
import org.quorate.model.Alert;

/** {@code crm resource secret} on the recipients and attributes of alerts. */
class SealedAlertsTest extends RoutesFixture {

    private static final String HOOK = "https://chat.example.org/hook/geheim";

    @BeforeEach
    void twoAlerts() {
        assertThat(commit("alert chat /bin/true to " + HOOK
                + "\nalert trap /bin/true attributes community=ops-only to 10.0.0.8 to 10.0.0.9").status())
                .isEqualTo(Reply.OK);
    }

    private Reply secret(String alert, String doing, String name, String value) {
        return post("/v1/resource/secret", Json.object().put("resource", alert).put("do", doing)
                .put("parameter", name).putUnlessEmpty("value", value).put("wait", "0s").done().line());
    }

    private List<Alert> alerts() {
        return Alert.of(control.state().configuration());
    }

    @Test
    void aStashedRecipientIsNowhereInTheStateAndComesBack() {
        assertThat(secret("chat", "stash", "recipient", "").status()).isEqualTo(Reply.OK);

        assertThat(alerts()).extracting(Alert::recipient).containsExactly(new PlainVault().seal(HOOK),
                "10.0.0.8", "10.0.0.9");
        assertThat(control.state().toString().replace(new PlainVault().seal(HOOK), ""))
                .doesNotContain("geheim");
        assertThat(json(secret("chat", "show", "recipient", "")).text("value")).isEqualTo(HOOK);
        secret("chat", "unstash", "recipient", "");
        assertThat(alerts().getFirst().recipient()).isEqualTo(HOOK);
    }

    @Test
    void anAttributeIsSetAndDeleted() {
        secret("trap", "set", "community", "another");
        assertThat(alerts().getLast().parameters()).containsEntry("community",
                new PlainVault().seal("another"));

        secret("trap", "delete", "community", "");
        assertThat(alerts().getLast().parameters()).isEmpty();
    }

    @Test
    void setDoesNotMakeTwoRecipientsOne() {
        assertThat(problems(secret("trap", "set", "recipient", "10.0.0.7"))).singleElement().asString()
                .startsWith("alert trap recipient: has 2 values");
        assertThat(control.state().cib().version()).isEqualTo(1);
    }

    @Test
    void whatAnotherClusterHasSealedIsRefused() {
        assertThat(problems(commit("alert chat /bin/true to sealed:other"))).singleElement().asString()
                .startsWith("alert chat recipient: was sealed in another cluster");
    }
}
