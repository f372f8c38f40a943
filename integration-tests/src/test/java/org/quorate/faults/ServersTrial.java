package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code ./verify --servers}: each recipe through a switchover, a kill, a power loss and a return. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ServersTrial {

    static Stream<Recipe> recipes() {
        return Recipe.named(System.getenv().getOrDefault("QUORATE_SHAPE", "")).map(Stream::of)
                .orElseGet(() -> Stream.of(Recipe.values()));
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void keepsWhatItsPagePromises(Recipe recipe) throws IOException {
        try (var site = new RecipeSite(recipe)) {
            site.setUp();
            new RecipeEvents(recipe, site).playAll();
            if (recipe == Recipe.POSTGRESQL || recipe == Recipe.MARIADB || recipe == Recipe.REDIS) {
                new ReplicaEvents(recipe, site).playAll();
            } else if (recipe == Recipe.GALERA) {
                rootGetsAPassword(site);
            }
        }
    }

    /** Debian's agent logs in as root, and the password reaches all servers at once. */
    private static void rootGetsAPassword(RecipeSite site) throws IOException {
        var node = site.serving();
        var server = site.must(node, "pgrep -x mariadbd");

        site.must(node, "give_root_a_password");

        site.await("every node reports the refusal", () -> {
            var status = site.type(node, "crm status").text().replaceAll("\\s+", " ");
            return status.matches(".*on n1, n2, n3: .* refuses the agent's login.*")
                    ? List.of()
                    : List.of(status);
        });
        site.awaitWrites();
        site.must(node, "take_the_password_back");
        site.awaitWhole();
        assertThat(site.must(node, "pgrep -x mariadbd")).isEqualTo(server);
    }
}
