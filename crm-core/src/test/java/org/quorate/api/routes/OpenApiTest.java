package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.RoutesFixture;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.text.EnumWords;

/** Holds docs/openapi.json to the routes. */
class OpenApiTest extends RoutesFixture {

    private static JsonAt paths() throws IOException {
        return JsonAt.root(Json.read(Files.readAllBytes(Path.of("../docs/openapi.json")))).field("paths");
    }

    @Test
    void describesEveryRouteWithItsMethodAndRight() throws IOException {
        var paths = paths();
        var described = paths.names().stream().flatMap(path -> paths.field(path).names().stream()
                .map(method -> method.toUpperCase(Locale.ROOT) + " " + path.replace("{agent}", "") + " "
                        + paths.field(path).field(method).text("x-right")));

        assertThat(described).containsExactlyInAnyOrderElementsOf(
                Routes.of(control, InstantSource.system()).all().entrySet().stream()
                        .map(route -> route.getValue().method() + " " + route.getKey() + " "
                                + EnumWords.word(route.getValue().right()))
                        .toList());
    }

    /**
     * The first unknown field is refused before anything is done, so a last one shows that the others are
     * known.
     */
    @Test
    void everyDescribedFieldIsKnownToItsRoute() throws IOException {
        var paths = paths();
        for (var path : paths.names()) {
            paths.field(path).maybe("post").ifPresent(call -> {
                var body = Json.object();
                call.field("requestBody").field("content").field("application/json").field("schema")
                        .field("properties").names()
                        .forEach(name -> body.put(name, ""));

                assertThat(problems(post(path, body.put("zzz", "").done().line()))).as(path).singleElement()
                        .asString()
                        .contains("there is no field 'zzz'");
            });
        }
    }
}
