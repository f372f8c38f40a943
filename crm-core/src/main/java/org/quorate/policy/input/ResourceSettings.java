package org.quorate.policy.input;

import java.util.Locale;
import java.util.Optional;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.ScheduledResource.MultipleActive;
import org.quorate.rules.BooleanWords;

/** Derives the flags and numbers of a resource from its meta-attributes. */
record ResourceSettings(Cluster cluster) {

    void apply(ScheduledResource resource) {
        manage(resource);
        set(resource, Flag.NOTIFY, isOn(resource, "notify"));
        set(resource, Flag.CRITICAL, resource.meta("critical").map(BooleanWords::isTrue).orElse(true));
        set(resource, Flag.UNIQUE, isUnique(resource));
        set(resource, Flag.ALLOW_MIGRATE, isOn(resource, "allow-migrate"));
        if (resource instanceof Primitive primitive) {
            applyKind(primitive);
        }
        require(resource);
        resource.priority(score(resource, "priority").map(Score::value).orElse(0));
        resource.stickiness(score(resource, "resource-stickiness").orElse(Score.ZERO));
        resource.migrationThreshold(score(resource, "migration-threshold").map(Score::value)
                .filter(value -> value >= 0).orElse(Score.INFINITY.value()));
        resource.multipleActive(
                switch (resource.meta("multiple-active").orElse("").toLowerCase(Locale.ROOT)) {
                    case "stop_only" -> MultipleActive.STOP_ONLY;
                    case "block" -> MultipleActive.BLOCK;
                    case "stop_unexpected" -> MultipleActive.STOP_UNEXPECTED;
                    default -> MultipleActive.STOP_START;
                });
    }

    private static void set(ScheduledResource resource, Flag flag, boolean holds) {
        if (holds) {
            resource.set(flag);
        } else {
            resource.clear(flag);
        }
    }

    private static boolean isOn(ScheduledResource resource, String name) {
        return resource.meta(name).filter(BooleanWords::isTrue).isPresent();
    }

    private static Optional<Score> score(ScheduledResource resource, String name) {
        return resource.meta(name).flatMap(Score::parseLeading);
    }

    private void manage(ScheduledResource resource) {
        var isManaged = resource.meta("is-managed").filter(word -> !word.equalsIgnoreCase("default"))
                .map(BooleanWords::isTrue).orElse(true);
        var inMaintenance = cluster.options().isMaintenance() || isOn(resource, "maintenance");
        set(resource, Flag.MANAGED, isManaged && !inMaintenance);
        set(resource, Flag.MAINTENANCE, inMaintenance);
    }

    /** Every resource is unique, except anonymous clones and their instances. */
    private static boolean isUnique(ScheduledResource resource) {
        if (!isInClone(resource)) {
            return true;
        }
        return resource.meta("globally-unique").map(BooleanWords::isTrue)
                .orElseGet(
                        () -> score(resource, "clone-node-max").filter(max -> max.value() > 1).isPresent());
    }

    private static boolean isInClone(ScheduledResource resource) {
        return resource instanceof Clone || resource.parent().filter(ResourceSettings::isInClone).isPresent();
    }

    private static void applyKind(Primitive primitive) {
        set(primitive, Flag.FENCE_DEVICE, primitive.agentClass().equals("stonith"));
        if (GuestNodes.isRemoteConnection(primitive.xml())) {
            primitive.set(Flag.REMOTE_CONNECTION);
            set(primitive, Flag.ALLOW_MIGRATE,
                    primitive.meta("allow-migrate").map(BooleanWords::isTrue).orElse(true));
        }
    }

    private void require(ScheduledResource resource) {
        var isDevice = resource.is(Flag.FENCE_DEVICE);
        var wanted = resource.meta("requires").orElse("").toLowerCase(Locale.ROOT);
        var requires = switch (wanted) {
            case "nothing", "quorum", "fencing" -> wanted;
            case "unfencing" -> isDevice || !cluster.options().isFencingEnabled() ? "quorum" : wanted;
            default -> byDefault(resource);
        };
        switch (requires) {
            case "unfencing" -> {
                cluster.useUnfencing();
                resource.set(Flag.NEEDS_UNFENCING);
                resource.set(Flag.NEEDS_FENCING);
                resource.set(Flag.NEEDS_QUORUM);
            }
            case "fencing" -> {
                resource.set(Flag.NEEDS_FENCING);
                resource.set(Flag.NEEDS_QUORUM);
            }
            case "quorum" -> resource.set(Flag.NEEDS_QUORUM);
            default -> {
                // The resource has no requirements.
            }
        }
    }

    private String byDefault(ScheduledResource resource) {
        if (!(resource instanceof Primitive)) {
            return cluster.options().isFencingEnabled() ? "fencing" : "quorum";
        }
        if (resource.is(Flag.FENCE_DEVICE) || resource.is(Flag.REMOTE_CONNECTION)) {
            return "quorum";
        }
        if (cluster.isUnfencingUsed()) {
            return "unfencing";
        }
        if (cluster.options().isFencingEnabled()) {
            return "fencing";
        }
        return cluster.noQuorum() == NoQuorum.IGNORE ? "nothing" : "quorum";
    }
}
