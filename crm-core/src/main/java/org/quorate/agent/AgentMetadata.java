package org.quorate.agent;

import org.quorate.model.AgentName;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The output of an agent's meta-data action (OCF 1.1, section 5). */
public record AgentMetadata(AgentName name, String version, String shortText, String longText,
        List<Parameter> parameters, List<Action> actions) {

    public AgentMetadata {
        parameters = List.copyOf(parameters);
        actions = List.copyOf(actions);
    }

    public enum Trait {
        REQUIRED, RELOADABLE, PRIVATE, DEPRECATED
    }

    /**
     * One parameter.
     *
     * @param type the content type: string, integer, boolean, time, select, ...
     * @param defaultValue empty if there is none
     * @param uniqueGroup the combined values of a group must be unique across resources; empty if the value
     *     may repeat
     * @param sameAs an alias: the name that this parameter obsoletes, or its replacement if it is deprecated;
     *     empty if there is none
     */
    public record Parameter(String name, String type, String defaultValue, String uniqueGroup,
            Set<Trait> traits,
            String shortText, String longText, String sameAs) {

        public Parameter {
            traits = Collections.unmodifiableSet(
                    traits.isEmpty() ? EnumSet.noneOf(Trait.class) : EnumSet.copyOf(traits));
        }

        public Parameter(String name, String type, String defaultValue, String uniqueGroup, Set<Trait> traits,
                String shortText, String longText) {
            this(name, type, defaultValue, uniqueGroup, traits, shortText, longText, "");
        }

        public boolean isDeprecated() {
            return traits.contains(Trait.DEPRECATED);
        }

        public boolean isRequired() {
            return traits.contains(Trait.REQUIRED);
        }

        public boolean isUnique() {
            return !uniqueGroup.isEmpty();
        }
    }

    /** An advertised action with its hints, which are zero if absent. The name need not be an OCF action. */
    public record Action(String name, Duration timeout, Duration interval, int depth, String role,
            Set<Condition> conditions) {

        public Action {
            conditions = Collections.unmodifiableSet(
                    conditions.isEmpty() ? EnumSet.noneOf(Condition.class) : EnumSet.copyOf(conditions));
        }

        public Action(String name, Duration timeout, Duration interval, int depth, String role) {
            this(name, timeout, interval, depth, role, Set.of());
        }
    }

    /** Flags in a fence agent's metadata that say when and where an action runs. */
    public enum Condition {
        /** For {@code on}: it runs for every node that joins (unfencing), not to undo a fencing. */
        AUTOMATIC,
        /** The action runs on its target node. */
        ON_TARGET
    }

    /** Adds those of these actions that the agent does not list itself. */
    public AgentMetadata withActions(List<Action> more) {
        var listed = actions.stream().map(Action::name).toList();
        return new AgentMetadata(name, version, shortText, longText, parameters,
                Stream.concat(actions.stream(),
                        more.stream().filter(action -> !listed.contains(action.name()))).toList());
    }

    public Optional<Parameter> parameter(String wanted) {
        return parameters.stream().filter(parameter -> parameter.name().equals(wanted)).findFirst();
    }

    public boolean supports(FenceAction action) {
        return actions.stream().anyMatch(listed -> listed.name().equals(action.word()));
    }

    /** Whether this fence agent unfences joining nodes with {@code on}. */
    public boolean isUnfencing() {
        return actions.stream().anyMatch(listed -> listed.name().equals(FenceAction.ON.word())
                && listed.conditions().contains(Condition.AUTOMATIC));
    }

    public boolean supports(AgentAction action) {
        return actions.stream().anyMatch(listed -> listed.name().equals(action.word()));
    }

    /**
     * Whether the user must set the parameter. That excludes parameters with a default, those that the
     * cluster passes to a fence agent itself, and deprecated ones (their replacement is required instead).
     */
    public boolean isAsked(Parameter parameter) {
        return parameter.isRequired() && parameter.defaultValue().isEmpty() && !parameter.isDeprecated()
                && !(name.standard().equals("stonith")
                        && FenceRequest.SET_BY_CLUSTER.contains(parameter.name()));
    }

    /** The other names under which the agent takes a parameter. */
    public List<String> otherNames(Parameter parameter) {
        return parameters.stream().filter(other -> other.sameAs().equals(parameter.name())
                || other.name().equals(parameter.sameAs())).map(Parameter::name).toList();
    }

    /**
     * The action that applies changed parameters without a restart: reload-agent, or else the older reload.
     */
    public Optional<AgentAction> reload() {
        return Stream.of(AgentAction.RELOAD_AGENT, AgentAction.RELOAD).filter(this::supports).findFirst();
    }

    /**
     * The parameters that {@link #reload} can change. Agents before OCF 1.1 cannot declare them. For those,
     * all non-unique parameters count, as in Pacemaker.
     */
    public SortedSet<String> reloadable() {
        var names = new TreeSet<String>();
        reload().ifPresent(action -> parameters.stream()
                .filter(parameter -> action == AgentAction.RELOAD_AGENT
                        ? parameter.traits().contains(Trait.RELOADABLE)
                        : !parameter.isUnique())
                .forEach(parameter -> names.add(parameter.name())));
        return names;
    }

    /** Whether the agent supports the promoted role. */
    public boolean isPromotable() {
        return supports(AgentAction.PROMOTE);
    }

    /**
     * The advertised timeout of an action; for monitors the first listed. Empty when the agent gives none.
     */
    public Optional<Duration> timeout(AgentAction action) {
        return actions.stream().filter(listed -> listed.name().equals(action.word())).map(Action::timeout)
                .filter(Duration::isPositive).findFirst();
    }
}
