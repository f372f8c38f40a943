package org.quorate.access;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.state.Access.Right;
import org.quorate.state.Command;

/** What one caller may do. Below {@code admin}, every change must lie within all of its scopes. */
public final class Rights {

    /** No attribute has this value, so setting it is always a change. */
    private static final String ANOTHER = "\u0001";

    private final Right right;
    private final List<Scope> scopes;

    Rights(Right right, List<Scope> scopes) {
        this.right = right;
        this.scopes = scopes;
    }

    public static Rights of(Right right) {
        return new Rights(right, right == Right.OPERATE ? List.of(Scope.OPERATING) : List.of());
    }

    public Right right() {
        return right;
    }

    /** What both allow. */
    public Rights within(Rights other) {
        return new Rights(right.includes(other.right) ? other.right : right,
                Stream.concat(scopes.stream(), other.scopes.stream()).toList());
    }

    /**
     * Why the command is not allowed; empty if it is. A request counts as the edit that Pacemaker makes for
     * it.
     */
    public Optional<String> objection(Configuration now, Command command, Selector selector) {
        if (right == Right.ADMIN) {
            return Optional.empty();
        }
        if (right != Right.OPERATE) {
            return Optional.of("may change nothing");
        }
        var check = new Check(now, selector);
        return switch (command) {
            case Command.EditConfiguration edit -> check.edits(edit.edits());
            case Command.MoveResource move -> check.moving(move.resource());
            case Command.ClearRequests clear -> check.moving(clear.resource());
            case Command.RestartResource restart -> check.stopping(List.of(restart.resource()));
            case Command.Forget forget -> check.status()
                    .flatMap(_ -> check.stopping(forget.resources().isEmpty()
                            ? now.primitives().stream().map(Resource::id).toList()
                            : forget.resources()));
            case Command.SetFailcount set ->
                check.status().flatMap(_ -> check.stopping(List.of(set.resource())));
            case Command.SetAttributes set when !set.values().containsKey("terminate") -> check.status()
                    .flatMap(_ -> check.edits(set.values().keySet().stream()
                            .<ConfigurationEdit>map(
                                    name -> new ConfigurationEdit.SetNodeAttribute(set.node(), name, ANOTHER))
                            .toList()));
            default -> Optional.of("needs the right admin for this");
        };
    }

    private final class Check {

        private final Configuration now;
        private final Selector selector;

        Check(Configuration now, Selector selector) {
            this.now = now;
            this.selector = selector;
        }

        Optional<String> edits(List<ConfigurationEdit> edits) {
            if (!(ConfigurationEdits.apply(now, edits) instanceof EditResult.Edited(var after))) {
                return Optional.of("needs the right admin for this");
            }
            var was = ConfigurationCib.cib(now);
            var is = ConfigurationCib.cib(after);
            return masks(is) > masks(was)
                    ? Optional.of("sees passwords masked, and so cannot write an object that has one")
                    : breach(was, is);
        }

        private static long masks(Element cib) {
            return cib.tree().filter(element -> element.attribute("value", "").contains(Secrets.MASK))
                    .count();
        }

        private Optional<String> breach(Element before, Element after) {
            return scopes.stream().flatMap(scope -> scope.breach(before, after, selector).stream())
                    .findFirst()
                    .map(element -> "may not change " + element);
        }

        Optional<String> status() {
            return breach(Element.of("cib"), Element.of("cib").withChild(Element.of("status")));
        }

        Optional<String> moving(ResourceId resource) {
            var cib = Element.of("cib");
            var top = now.topOf(resource).value();
            return breach(cib.withChild(constraints()), cib.withChild(
                    constraints(Element.of("rsc_location", "id", "cli-prefer-" + top, "rsc", top))));
        }

        private static Element constraints(Element... all) {
            return Element.of("configuration")
                    .withChild(Element.of("constraints").withChildren(List.of(all)));
        }

        Optional<String> stopping(List<ResourceId> resources) {
            return edits(resources.stream().map(ResourceId::resource).distinct()
                    .filter(id -> now.resource(id).isPresent())
                    .<ConfigurationEdit>map(id -> new ConfigurationEdit.SetMeta(id, "target-role", ANOTHER))
                    .toList());
        }
    }
}
