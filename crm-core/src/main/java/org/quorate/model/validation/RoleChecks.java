package org.quorate.model.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Constraint.Subject;
import org.quorate.model.Extras;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Clone;
import org.quorate.model.ResourceId;
import org.quorate.model.ResourceSet;
import org.quorate.model.Role;

/** Finds roles that a resource can never have, and settings that leave unclear which node owns the data. */
public final class RoleChecks {

    private final Configuration configuration;
    private final List<Problem> problems = new ArrayList<>();

    private RoleChecks(Configuration configuration) {
        this.configuration = configuration;
    }

    public static List<Problem> problems(Configuration configuration) {
        var checks = new RoleChecks(configuration);
        configuration.resources().stream().filter(Clone.class::isInstance).map(Clone.class::cast)
                .filter(Clone::isPromotable).forEach(checks::promotedMax);
        configuration.constraints().forEach(checks::constraint);
        return List.copyOf(checks.problems);
    }

    private void promotedMax(Clone clone) {
        int most = Claim.promotedMax(clone);
        var isSaid = MetaAttributes.unconditional(configuration, clone.id(), "exclusivity")
                .flatMap(Exclusivity::parse).filter(Exclusivity.AT_LEAST_ONE::equals).isPresent();
        if (most > 1 && !isSaid && !hasOwnQuorum(clone)) {
            problems.add(new Problem(Validation.path(clone), "with promoted-max=" + most + " up to " + most
                    + " nodes write to the same data at once, and promotions do not wait when a node is "
                    + "lost; if the data allows that, set exclusivity=at-least-one, otherwise leave "
                    + "promoted-max at 1"));
        }
    }

    /** Galera's nodes share no disk, and one without a majority of the others refuses to write. */
    private boolean hasOwnQuorum(Clone clone) {
        return configuration.primitives().stream()
                .filter(member -> configuration.cloneOf(member.id()).equals(Optional.of(clone)))
                .allMatch(member -> member.agent().isOcf() && member.agent().type().equals("galera"));
    }

    private void constraint(Constraint constraint) {
        var path = Validation.path(constraint);
        switch (constraint) {
            case Constraint.Location location -> {
                word(path, location.resource(), location.extras());
                rules(path, location.resource(), location.preference());
            }
            case Constraint.Colocation colocation -> {
                role(path, colocation.dependent());
                role(path, colocation.primary());
            }
            case Constraint.Order order -> {
                action(path, order.first());
                action(path, order.then());
            }
            case Constraint.LocationOfMany location -> {
                if (location.subject() instanceof Subject.One(var one)) {
                    role(path, one);
                }
            }
            case Constraint.ColocationOfSets colocation -> colocation.sets().forEach(set -> set(path, set));
            case Constraint.OrderOfSets order -> order.sets().forEach(set -> set(path, set));
            case Constraint.Ticket _ -> {
                // Without its ticket a resource is demoted if it is promotable, and otherwise stopped.
            }
        }
    }

    private void rules(String path, ResourceId resource, Preference preference) {
        if (preference instanceof Preference.ByRules(var rules)) {
            rules.forEach(rule -> word(path, resource, rule.extras()));
        }
    }

    private void word(String path, ResourceId resource, Extras extras) {
        extras.attribute("role").flatMap(Role::parse)
                .ifPresent(role -> role(path, new ResourceRole(resource, role)));
    }

    private void role(String path, ResourceRole wanted) {
        if (wanted.role() == Role.PROMOTED || wanted.role() == Role.UNPROMOTED) {
            never(path, wanted.resource(), wanted.role().word());
        }
    }

    private void action(String path, ResourceAction wanted) {
        if (wanted.action() == OrderedAction.PROMOTE || wanted.action() == OrderedAction.DEMOTE) {
            never(path, wanted.resource(), "promoted");
        }
    }

    /** The role of a set is valid if at least one member can have it. */
    private void set(String path, ResourceSet set) {
        boolean hasRole = set.option("role").flatMap(Role::parse)
                .filter(role -> role == Role.PROMOTED || role == Role.UNPROMOTED).isPresent();
        boolean isOfPromotion = set.option("action").filter(List.of("promote", "demote")::contains)
                .isPresent();
        if ((hasRole || isOfPromotion) && set.members().stream().noneMatch(this::mayHaveRole)) {
            set.members().stream().findFirst().ifPresent(first -> never(path, first, "promoted"));
        }
    }

    private void never(String path, ResourceId id, String role) {
        if (!mayHaveRole(id)) {
            problems.add(new Problem(path, "'" + id + "' is never " + role + ": " + way(id, cloneOf(id))));
        }
    }

    /** True also for tags and unknown ids, which other checks cover. */
    private boolean mayHaveRole(ResourceId id) {
        var resource = configuration.resource(id);
        return resource.isEmpty() || resource.get() instanceof Resource.Tag
                || cloneOf(id).filter(Clone::isPromotable).isPresent();
    }

    private Optional<Clone> cloneOf(ResourceId id) {
        return configuration.resource(id).filter(Clone.class::isInstance).map(Clone.class::cast)
                .or(() -> configuration.cloneOf(id));
    }

    private static String way(ResourceId id, Optional<Clone> clone) {
        return clone.map(found -> "the clone '" + found.id() + "' is not promotable; make it so with: crm"
                + " resource meta " + found.id() + " set promotable true")
                .orElse("only instances of a promotable clone have roles; make one with: crm configure clone"
                        + " ID " + id + " meta promotable=true");
    }
}
