package org.quorate.policy.outcome;

import java.util.Optional;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** The resource names that an operator sees. An anonymous clone instance has no number. */
final class DisplayNames {

    private DisplayNames() {}

    static String shown(ScheduledResource resource) {
        return isAnonymous(resource) ? ScheduledResource.withoutNumber(resource.id()) : resource.id();
    }

    /** The number of an anonymous clone instance. */
    static Optional<String> number(ScheduledResource resource) {
        var shown = shown(resource);
        return shown.equals(resource.id())
                ? Optional.empty()
                : Optional.of(resource.id().substring(shown.length() + 1));
    }

    private static boolean isAnonymous(ScheduledResource resource) {
        return resource.parent().isPresent() && !resource.is(Flag.UNIQUE);
    }
}
