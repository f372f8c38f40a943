package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.Rights;
import org.quorate.api.callers.Caller;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.RoutesFixture;
import org.quorate.codec.Json;
import org.quorate.state.Access.Right;

/** A password is planted in each place that takes text, and every route of a reader is searched. */
class PlantedPasswordTest extends RoutesFixture {

    private static final String PASSWORD = "geheimnis";
    private static final List<String> QUERIES = List.of("", "?number=1", "?resource=db");
    private static final List<String> COMMANDS = List.of("cibadmin -Q", "crm_mon -1 -A",
            "crm_mon --output-as=xml", "crm_resource -r db -q", "crm_resource -r db -g opts");

    private final Routes routes = Routes.of(control, InstantSource.system());

    private String as(Right right, String method, String target, String body) {
        return routes.answer(_ -> new Caller("bob", Rights.of(right)),
                HttpRequest.of(method, target, body.getBytes(StandardCharsets.UTF_8), "")).body().line();
    }

    private Map<String, String> allThatAReaderGets() {
        var replies = new TreeMap<String, String>();
        routes.all().forEach((path, route) -> QUERIES.stream()
                .filter(_ -> route.method().equals("GET") && !path.equals("/v1/wait"))
                .forEach(query -> replies.put(path + query, as(Right.READ, "GET", path + query, ""))));
        replies.put("simulate", as(Right.READ, "POST", "/v1/simulate", "{\"cib\": true, \"scores\": true}"));
        replies.put("verify", as(Right.READ, "POST", "/v1/verify", "{}"));
        for (var command : COMMANDS) {
            var words = List.of(command.split(" "));
            replies.put(command, as(Right.READ, "POST", "/v1/agent/command",
                    Json.object().put("command", words.getFirst())
                            .put("arguments", Json.texts(words.subList(1, words.size()))).done().line()));
        }
        return replies;
    }

    @ParameterizedTest
    @ValueSource(strings = {"primitive db ocf:quorate:Login params password=%s",
            "primitive db ocf:quorate:Login params opts=\"--user=root --password=%s\"",
            "primitive db ocf:quorate:Login params opts='--password=\"so %s\" -v'",
            "primitive db ocf:quorate:Login params opts=\"--password='so %s' --user=\\\"a b\\\"\"",
            "primitive db ocf:quorate:Login params opts=--password=%s",
            "primitive db ocf:quorate:Login params opts=postgres://ann:%s@db/shop",
            "primitive db ocf:quorate:Login params opts=https://db/shop?user=ann&password=%s",
            "primitive db ocf:quorate:Login params community=%s",
            "primitive db ocf:quorate:Login meta api_token=%s",
            "primitive db ocf:quorate:Login op monitor interval=5s password=%s",
            "primitive db ocf:quorate:Login description=\"log in with password=%s\"",
            "# password=%s\nprimitive db ocf:quorate:Login",
            "rsc_template base ocf:quorate:Login params passwd=%s", "node n1 attributes bmc_password=%s",
            "property site: secret=%s", "rsc_defaults password=%s",
            "alert chat /bin/true to https://chat.example.org/hook/%s",
            "alert chat /bin/true to { \"https://chat.example.org?key=%s\" } meta timeout=5s",
            "alert chat /bin/true to https://ann:%s@chat.example.org",
            "alert trap /bin/true attributes community=%s to 10.0.0.9",
            "alert trap /bin/true to 10.0.0.9 attributes community=%s"})
    void noRouteTellsIt(String place) {
        var statement = place.formatted(PASSWORD);
        var reply = commit(statement);
        assertThat(reply.status()).as(reply.body().line()).isEqualTo(200);
        assertThat(as(Right.ADMIN, "GET", "/v1/cib", "")).contains(PASSWORD);

        var replies = allThatAReaderGets();

        assertThat(replies).allSatisfy((route, body) -> assertThat(body).as(route).doesNotContain(PASSWORD));
        assertThat(List.of("/v1/cib", "cibadmin -Q", "simulate"))
                .allSatisfy(route -> assertThat(replies.get(route)).as(route).contains("******"));
    }
}
