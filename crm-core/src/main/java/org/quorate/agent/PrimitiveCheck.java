package org.quorate.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.agent.check.CheckSettings;
import org.quorate.model.Fall;
import org.quorate.model.Operation;
import org.quorate.model.OptionKind;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Secrets;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Suggestion;

/** Validates a primitive against its agent's metadata. */
public final class PrimitiveCheck {

    /** The actions that every agent must support, even if its metadata omits them (OCF 1.1, section 4). */
    private static final Set<String> ALWAYS = Set.of("start", "stop", "monitor");

    /** The parameters that turn on tracing in agents built on ocf-shellfuncs. */
    private static final Set<String> TRACING = Set.of("trace_ra", "trace_dir");

    /** Operation parameters that the agent does not declare. */
    private static final Set<String> OPERATION_EXTRAS = Set.of(Fall.NAME, "OCF_CHECK_LEVEL", "depth");

    private final Primitive primitive;
    private final AgentMetadata metadata;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private final Set<String> known = new TreeSet<>();

    /** The result. Problems reject the primitive; warnings do not. */
    public record Findings(List<Problem> problems, List<Problem> warnings) {

        public Findings {
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }

    private PrimitiveCheck(Primitive primitive, AgentMetadata metadata) {
        this.primitive = primitive;
        this.metadata = metadata;
        metadata.parameters().forEach(parameter -> known.add(parameter.name()));
        if (primitive.isFenceDevice()) {
            OptionCatalog.FENCE_DEVICE.options().forEach(option -> known.add(option.name()));
        }
    }

    public static Findings check(Primitive primitive, AgentMetadata metadata) {
        var check = new PrimitiveCheck(primitive, metadata);
        check.parameters();
        check.operations();
        if (primitive.agent().equals(CheckSettings.AGENT)) {
            check.settings();
        }
        if (primitive.isFenceDevice()) {
            var findings = DeviceCheck.check(primitive, metadata);
            check.problems.addAll(findings.problems());
            check.warnings.addAll(findings.warnings());
        }
        return new Findings(check.problems, check.warnings);
    }

    private String path() {
        return "primitive " + primitive.id();
    }

    private void parameters() {
        var given = new TreeSet<String>();
        for (var set : primitive.params()) {
            set.values().forEach((name, value) -> {
                given.add(name);
                parameter(name, value);
            });
        }
        for (var parameter : metadata.parameters()) {
            if (metadata.isAsked(parameter) && !isHostArgument(parameter.name())
                    && !given.contains(parameter.name())
                    && metadata.otherNames(parameter).stream().noneMatch(given::contains)) {
                problems.add(new Problem(path() + " params", "agent " + primitive.agent()
                        + " requires the parameter '" + parameter.name() + "'"));
            }
        }
    }

    /**
     * Validates the parameters of a check, which the daemon reads itself. Missing ones are already reported.
     */
    private void settings() {
        var given = new TreeMap<String, String>();
        primitive.params().forEach(set -> set.values().forEach(given::putIfAbsent));
        given.forEach((name, value) -> {
            if (Secrets.isSealed(value)) {
                problems.add(new Problem(path() + " params " + name,
                        "the cluster reads it itself, so it cannot be a secret"));
            }
        });
        if (CheckSettings.read(primitive.id().value(),
                given) instanceof CheckSettings.Read.Wrong(var wrong)) {
            wrong.stream().filter(problem -> known.contains(problem.path()))
                    .filter(problem -> !Secrets.isSealed(given.getOrDefault(problem.path(), Secrets.SEALED)))
                    .forEach(problem -> problems
                            .add(new Problem(path() + " params " + problem.path(), problem.message())));
        }
    }

    /** Whether this parameter passes the target node to the fence agent. */
    private boolean isHostArgument(String parameter) {
        return primitive.isFenceDevice() && primitive.params().stream()
                .anyMatch(set -> parameter.equals(set.values().get("pcmk_host_argument")));
    }

    private void parameter(String name, String value) {
        var path = path() + " params " + name;
        if (name.startsWith("CRM_meta_") || TRACING.contains(name)) {
            return;
        }
        if (!known.contains(name)) {
            unknown(path, name);
            return;
        }
        var declared = metadata.parameter(name);
        if (declared.isPresent() && !Secrets.isSealed(value)) {
            typed(path, declared.get(), value);
        } else if (declared.isEmpty()) {
            OptionCatalog.FENCE_DEVICE.problem(name, value)
                    .ifPresent(message -> problems.add(new Problem(path, message)));
        }
    }

    /** Only warns for a Nagios plugin: its help may be incomplete, and short options are never listed. */
    private void unknown(String path, String name) {
        boolean isPlugin = primitive.agent().standard().equals("nagios");
        if (!isPlugin || name.length() > 1) {
            (isPlugin ? warnings : problems).add(new Problem(path, "agent " + primitive.agent()
                    + " has no parameter '" + name + "'" + Suggestion.hint(name, known)));
        }
    }

    private void typed(String path, AgentMetadata.Parameter declared, String value) {
        var wrong = switch (declared.type()) {
            case "boolean" -> new OptionKind.Truth().problem(value);
            case "integer" -> new OptionKind.Whole(Long.MIN_VALUE, Long.MAX_VALUE).problem(value)
                    .map(_ -> "'" + value + "' is not an integer");
            default -> java.util.Optional.<String>empty();
        };
        wrong.ifPresent(message -> warnings.add(new Problem(path, message)));
        if (declared.isDeprecated()) {
            warnings.add(
                    new Problem(path, "is deprecated by the agent" + metadata.otherNames(declared).stream()
                            .findFirst().map(other -> "; its name is now '" + other + "'").orElse("")));
        }
    }

    private void operations() {
        var actions = new TreeSet<>(ALWAYS);
        metadata.actions().forEach(action -> actions.add(action.name()));
        for (var operation : primitive.operations()) {
            var path = path() + " op " + operation.name();
            if (!actions.contains(operation.name())) {
                problems.add(
                        new Problem(path, "agent " + primitive.agent() + " has no action '" + operation.name()
                                + "'" + Suggestion.hint(operation.name(), actions)));
                continue;
            }
            timeout(path, operation);
            for (var name : operation.params().values().keySet()) {
                if (!known.contains(name) && !OPERATION_EXTRAS.contains(name) && !TRACING.contains(name)) {
                    problems.add(new Problem(path + " params " + name, "agent " + primitive.agent()
                            + " has no parameter '" + name + "'" + Suggestion.hint(name, known)));
                }
            }
        }
    }

    private void timeout(String path, Operation operation) {
        var set = operation.attributes().get("timeout");
        if (set == null) {
            return;
        }
        var advised = AgentAction.of(operation.name()).flatMap(metadata::timeout);
        var given = Durations.parse(set);
        if (advised.isPresent() && given.isPresent() && given.get().compareTo(advised.get()) < 0) {
            warnings.add(new Problem(path + " timeout", set + " is shorter than the "
                    + Durations.text(advised.get()) + " that the agent advises"));
        }
    }
}
