package org.quorate.model.validation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Expression;
import org.quorate.model.FencingLevel;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.text.Suggestion;

/**
 * Finds unknown nodes in constraints, rules and fencing levels. Known nodes are cluster members, configured
 * nodes, remote nodes and bundle replicas.
 */
final class UnknownNodes {

    private static final String UNAME = "#uname";

    private final Configuration configuration;
    private final Collection<NodeName> members;
    private final NavigableSet<String> known = new TreeSet<>();
    private final List<Problem> problems = new ArrayList<>();

    private UnknownNodes(Configuration configuration, Collection<NodeName> members) {
        this.configuration = configuration;
        this.members = members;
        members.forEach(node -> known.add(node.value()));
        configuration.nodes().forEach(node -> known.add(node.name().value()));
    }

    /** Reports the unknown nodes. The check is skipped if there are no members and no configured nodes. */
    static List<Problem> of(Configuration configuration, Collection<NodeName> members) {
        var unknown = new UnknownNodes(configuration, members);
        if (!unknown.known.isEmpty()) {
            unknown.addMadeByResources();
            unknown.check();
        }
        return List.copyOf(unknown.problems);
    }

    private void addMadeByResources() {
        for (var resource : configuration.resources()) {
            NvSet.unconditional(resource.meta(), "remote-node").ifPresent(known::add);
            if (resource instanceof Resource.Primitive primitive
                    && primitive.agent().type().equals("remote")) {
                known.add(primitive.id().value());
            }
        }
    }

    private void check() {
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Location location) {
                check(Validation.path(constraint), location.preference());
            } else if (constraint instanceof Constraint.LocationOfMany location) {
                check(Validation.path(constraint), location.preference());
            }
        }
        for (var level : configuration.fencing()) {
            if (level.target() instanceof FencingLevel.Target.OfNode(var node)) {
                check("fencing_topology", node);
            }
        }
    }

    private void check(String path, Preference preference) {
        switch (preference) {
            case Preference.OfNode(var node, _) -> check(path, node.value());
            case Preference.ByRules(var rules) -> rules.forEach(rule -> check(path, rule.expression()));
        }
    }

    private void check(String path, Expression expression) {
        if (expression instanceof Expression.Combined(_, var parts)) {
            parts.forEach(part -> check(path, part));
        } else if (expression instanceof Expression.Compare(var attribute, var comparison, _, var value)
                && attribute.equals(UNAME)
                && (comparison == Expression.Comparison.EQ || comparison == Expression.Comparison.NE)) {
            check(path, value);
        }
    }

    private void check(String path, String node) {
        boolean isReplica = node.matches(".+-\\d+")
                && configuration.resources().stream().anyMatch(resource -> resource instanceof Resource.Bundle
                        && node.substring(0, node.lastIndexOf('-')).equals(resource.id().value()));
        if (!known.contains(node) && !isReplica) {
            problems.add(new Problem(path, "there is no node '" + node + "'"
                    + (members.isEmpty() ? " in the configuration" : "") + hint(node)));
        }
    }

    /** Suggests the same host with or without its domain, or else a similar name. */
    private String hint(String node) {
        return known.stream().filter(one -> one.startsWith(node + ".") || node.startsWith(one + "."))
                .findFirst()
                .map(one -> "; did you mean '" + one + "'?").orElseGet(() -> Suggestion.hint(node, known));
    }
}
