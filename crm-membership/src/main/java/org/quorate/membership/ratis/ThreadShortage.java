package org.quorate.membership.ratis;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A machine that has no room for another thread. Ratis starts threads at each change of its role, and leaves
 * the change half done if it gets none. The replica must then be opened anew, but the services are healthy.
 */
final class ThreadShortage {

    static final String WHY = "this machine has no room for another thread";

    /** More than a replica starts when it opens. */
    private static final int NEEDED = 24;
    private static final int DEEPEST_CAUSE = 10;

    private ThreadShortage() {}

    /** Whether that has caused this failure in the replica. */
    static boolean explains(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE)
                .filter(cause -> cause instanceof OutOfMemoryError
                        && String.valueOf(cause.getMessage()).startsWith("unable to create native thread"))
                .flatMap(cause -> Arrays.stream(cause.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().contains(".ratis."));
    }

    /** Present while a replica could be neither closed nor opened. */
    static Optional<String> now() {
        var counted = new CompletableFuture<Boolean>();
        try {
            for (int each = 0; each < NEEDED; each++) {
                Thread.ofPlatform().name("room").daemon().start(counted::join);
            }
            return Optional.empty();
        } catch (OutOfMemoryError _) {
            return Optional.of(WHY);
        } finally {
            counted.complete(true);
        }
    }
}
