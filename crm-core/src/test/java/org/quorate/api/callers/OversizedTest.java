package org.quorate.api.callers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.Reply;
import org.quorate.api.http.RoutesFixture;
import org.quorate.model.Limits;

/** Input at a limit is taken. Input past it is refused, and changes nothing. */
class OversizedTest extends RoutesFixture {

    private Reply put(String params) {
        return post("/v1/edit", """
                {"edits": [{"edit": "put-resource", "resource": {"primitive": "web",
                 "agent": "ocf:quorate:Dummy", "meta": [{"values": {%s}}]}}]}""".formatted(params));
    }

    private static String pair(String name, int length) {
        return "\"" + name + "\": \"" + "x".repeat(length) + "\"";
    }

    private Reply set(String value) {
        return post("/v1/node/attributes", "{\"node\": \"n1\", \"values\": {" + value + "}}");
    }

    @Test
    void aValue() {
        assertThat(problems(put(pair("note", Limits.VALUE + 1))))
                .containsExactly("primitive web note: the value has 40001 characters; the limit is 40000");
        assertThat(control.state().cib().version()).isZero();
        assertThat(put(pair("note", Limits.VALUE)).status()).isEqualTo(200);
    }

    @Test
    void allValuesOfAResource() {
        var values = IntStream.range(0, 7).mapToObj(i -> pair("note" + i, Limits.VALUE))
                .collect(Collectors.joining(","));

        assertThat(problems(put(values))).singleElement().asString().endsWith("the limit is 256000");
    }

    @Test
    void aTransientAttribute() {
        assertThat(problems(set(pair("a", Limits.ATTRIBUTE + 1)))).singleElement().asString()
                .endsWith("the limit is 8000");
        assertThat(set(pair("a", Limits.ATTRIBUTE)).status()).isEqualTo(200);
    }

    @Test
    void allTransientAttributesOfANode() {
        var statuses = IntStream.range(0, 130).mapToObj(i -> set(pair("a" + i, Limits.ATTRIBUTE)).status());

        assertThat(statuses).startsWith(200).endsWith(422);
        assertThat(set(pair("a0", 0)).status()).isEqualTo(200);
    }

    @Test
    void aMessageIsCut() {
        post("/v1/edit", PUT_WEB.replace("why", "y".repeat(900_000)));

        assertThat(json(get("/v1/cib")).field("history").items().getFirst().text("message"))
                .isEqualTo("y".repeat(Limits.MESSAGE) + "...");
    }
}
