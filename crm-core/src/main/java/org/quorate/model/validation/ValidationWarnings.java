package org.quorate.model.validation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.SealedValues;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.QuorumLoss;
import org.quorate.model.text.Durations;

/** Finds valid settings that are probably mistakes. */
final class ValidationWarnings {

    private static final String FAILURE_DETECTION = "failure-detection";

    private ValidationWarnings() {}

    static List<Problem> of(Configuration configuration, Collection<NodeName> members) {
        var warnings = new ArrayList<>(UnknownNodes.of(configuration, members));
        unknownOptions(configuration, warnings);
        namedTwice(configuration, warnings);
        unsafe(configuration, warnings);
        warnOfShortFailureDetection(configuration, warnings);
        warnOfPacemakerSecrets(configuration, warnings);
        return List.copyOf(warnings);
    }

    /**
     * Warns of the value {@code lrm://}, Pacemaker's placeholder for a secret stored in files on its nodes.
     */
    private static void warnOfPacemakerSecrets(Configuration configuration, List<Problem> warnings) {
        SealedValues.places(configuration).filter(place -> place.value().equals("lrm://"))
                .forEach(place -> warnings.add(new Problem(place.path(),
                        "its value is in files on the nodes that ran Pacemaker; "
                                + "set it here with crm resource secret")));
    }

    /** Warns of unknown options. They are stored but have no effect. */
    static void unknownOptions(Configuration configuration, List<Problem> warnings) {
        // Other property sets are not checked, because agents store their own data there.
        unknown("property", OptionCatalog.PROPERTIES, configuration.properties().stream()
                .filter(set -> set.id().isEmpty() || set.id().equals("cib-bootstrap-options")).toList(),
                warnings);
        unknown("rsc_defaults", OptionCatalog.META, configuration.rscDefaults(), warnings);
        unknown("op_defaults", OptionCatalog.OPERATION, configuration.opDefaults(), warnings);
        for (var resource : configuration.resources()) {
            var path = Validation.path(resource);
            unknown(path + " meta", OptionCatalog.META, resource.meta(), warnings);
            operations(resource).forEach(operation -> {
                var set = NvSet.of(operation.attributes());
                unknown(path + " op " + operation.name(), OptionCatalog.OPERATION, List.of(set), warnings);
                unknown(path + " op " + operation.name(), OptionCatalog.OPERATION, operation.meta(),
                        warnings);
            });
        }
    }

    private static List<Operation> operations(Resource resource) {
        return switch (resource) {
            case Resource.Primitive primitive -> primitive.operations();
            case Resource.Derived derived -> derived.operations();
            case Resource.Template(var definition) -> definition.operations();
            case Resource.Group _,Resource.Clone _,Resource.Bundle _,Resource.Tag _ -> List.of();
        };
    }

    private static void unknown(String path, OptionCatalog catalog, List<NvSet> sets,
            List<Problem> warnings) {
        for (var set : sets) {
            for (var name : set.values().keySet()) {
                catalog.unknown(name)
                        .ifPresent(message -> warnings.add(new Problem(path + " " + name, message)));
            }
        }
    }

    private static void namedTwice(Configuration configuration, List<Problem> warnings) {
        for (var set : configuration.properties()) {
            var seen = new TreeMap<String, String>();
            for (var name : set.values().keySet()) {
                var before = seen.putIfAbsent(OptionCatalog.PROPERTIES.canonical(name), name);
                if (before != null) {
                    warnings.add(new Problem("property " + name, "is the same option as " + before
                            + ", which is set too; " + OptionCatalog.PROPERTIES.canonical(name) + " counts"));
                }
            }
        }
    }

    /**
     * Warns if failure-detection is below the default. For other values, each node's status reports missing
     * prerequisites.
     */
    private static void warnOfShortFailureDetection(Configuration configuration, List<Problem> warnings) {
        Durations.parse(OptionCatalog.property(configuration, FAILURE_DETECTION))
                .filter(detection -> detection.compareTo(Timings.DEFAULT.failureDetection()) < 0)
                .ifPresent(detection -> warnings.add(new Problem("property " + FAILURE_DETECTION,
                        Durations.text(detection)
                                + " is only for nodes with real-time priority ('crm status' on a node says "
                                + "when it has none); without it a busy node may be considered dead with "
                                + "anything under "
                                + Durations.text(Timings.CALM_WITHOUT_PRIORITY))));
    }

    private static void unsafe(Configuration configuration, List<Problem> warnings) {
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            warnings.add(new Problem("property fencing-enabled",
                    "is off: no takeover has proof that a lost node's resources have stopped"));
        }
        if (QuorumLoss.of(configuration) == QuorumLoss.IGNORE) {
            warnings.add(new Problem("property no-quorum-policy",
                    "is ignore: a partition without quorum keeps its resources"));
        }
    }
}
