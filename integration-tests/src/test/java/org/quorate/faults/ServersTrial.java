package org.quorate.faults;

import java.io.IOException;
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
            }
        }
    }
}
