package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Rights;
import org.quorate.api.callers.Caller;
import org.quorate.api.callers.Tokens;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;
import org.quorate.state.Access.Right;

class RightsOfRoutesTest extends RoutesFixture {

    private static final String PUT_DATABASE = """
            {"edits": [{"edit": "put-resource", "resource": {"primitive": "db",
             "agent": "ocf:quorate:Stateful", "params": [{"values": {"password": "geheim"}}]}}]}""";

    private final Routes routes = Routes.of(control, InstantSource.system());

    private Reply as(Right right, String method, String target, String body) {
        return routes.answer(_ -> new Caller("bob", Rights.of(right)),
                HttpRequest.of(method, target, body.getBytes(StandardCharsets.UTF_8), ""));
    }

    @Test
    void everyRouteRefusesTheRightsBelowItsOwn() {
        routes.all().forEach((path, route) -> Stream.of(Right.values())
                .filter(right -> !right.includes(route.right()) && !path.equals("/v1/agent/command"))
                .forEach(right -> assertThat(as(right, route.method(), path, "{}").status())
                        .as("%s with %s", path, right).isEqualTo(Reply.FORBIDDEN)));
        assertThat(control.authors).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | "edit": "set-meta", "resource": "web", "name": "target-role", "value": "Stopped"
            200 | "edit": "set-meta", "resource": "web", "name": "maintenance", "value": "true"
            200 | "edit": "set-node-attribute", "node": "n1", "name": "standby", "value": "on"
            200 | "edit": "set-values", "section": "properties", \
            "values": {"values": {"maintenance-mode": "true"}}
            403 | "edit": "set-meta", "resource": "web", "name": "isolation", "value": "kill"
            403 | "edit": "set-node-attribute", "node": "n1", "name": "terminate", "value": "true"
            403 | "edit": "set-values", "section": "properties", \
            "values": {"values": {"stonith-enabled": "false"}}
            403 | "edit": "put-resource", "resource": {"primitive": "new", "agent": "ocf:quorate:Dummy"}
            403 | "edit": "put-resource", "resource": {"primitive": "web", "agent": "ocf:quorate:Stateful"}
            403 | "edit": "delete", "ids": ["web"]
            """)
    void anOperatorChangesOnlyWhatRunsWhere(int status, String edit) {
        post("/v1/edit", PUT_WEB);

        var reply = as(Right.OPERATE, "POST", "/v1/edit", "{\"edits\": [{" + edit + "}]}");

        assertThat(reply.status()).as(reply.body().line()).isEqualTo(status);
        assertThat(control.state().cib().version()).isEqualTo(status == Reply.OK ? 2 : 1);
    }

    @Test
    void aReaderFindsAPasswordNeitherByLookingNorBySearching() {
        post("/v1/edit", PUT_DATABASE);
        var search = "{\"command\": \"cibadmin\", \"arguments\": [\"-Q\", \"--xpath\", "
                + "\"//nvpair[starts-with(@value,'geh')]\"]}";

        assertThat(as(Right.ADMIN, "GET", "/v1/cib", "").body().line()).contains("geheim");
        assertThat(json(as(Right.ADMIN, "POST", "/v1/agent/command", search)).whole("exit")).isZero();
        assertThat(as(Right.READ, "GET", "/v1/cib", "").body().line()).contains("password")
                .doesNotContain("geheim");
        assertThat(as(Right.READ, "POST", "/v1/simulate", "{\"cib\": true}").body().line())
                .contains("password").doesNotContain("geheim");
        assertThat(json(as(Right.READ, "POST", "/v1/agent/command", search)).whole("exit")).isNotZero();
    }

    @Test
    void aTokenWorksUntilItIsRevokedAndIsNotKept() {
        var token = json(post("/v1/access/grant", "{\"name\": \"bob\", \"right\": \"read\"}")).text("token");

        assertThat(routes.holder(token).map(Caller::user)).contains("token:bob");
        assertThat(routes.holder(token + "0")).isEmpty();
        assertThat(routes.holder("")).isEmpty();
        assertThat(control.state().toString()).doesNotContain(token.substring(0, token.indexOf('.')));
        post("/v1/access/revoke", "{\"name\": \"bob\"}");
        assertThat(routes.holder(token)).isEmpty();
    }

    @Test
    void aBadGrantNamesAllItsProblems() {
        assertThat(problems(post("/v1/access/grant", "{\"name\": \"<b>\", \"right\": \"root\"}"))).hasSize(2);
    }

    @Test
    void aTokenWithALifeExpires() {
        var token = json(post("/v1/access/grant",
                "{\"name\": \"bob\", \"right\": \"read\", \"life\": \"1h\"}")).text("token");
        var until = json(get("/v1/access")).field("tokens").items().getFirst().field("until").instant();

        assertThat(until).isAfter(Instant.now().plusSeconds(3000));
        assertThat(Tokens.holder(control.state(), token, until.minusMillis(1))).isPresent();
        assertThat(Routes.of(control, () -> until).holder(token)).isEmpty();
    }

    @Test
    void anOperatorStartsAResourceWithPacemakersCommand() {
        commit("primitive app ocf:quorate:Dummy op monitor interval=5s");
        post("/v1/edit", """
                {"edits": [{"edit": "set-meta", "resource": "app", "name": "target-role",
                 "value": "Stopped"}]}""");

        var reply = as(Right.OPERATE, "POST", "/v1/agent/command", """
                {"command": "crm_resource",
                 "arguments": ["-r", "app", "-m", "-p", "target-role", "-v", "Started"]}""");

        assertThat(json(reply).whole("exit", -1)).as(reply.body().line()).isZero();
        assertThat(control.state().cib().version()).isEqualTo(3);
    }
}
