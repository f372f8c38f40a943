package org.quorate.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.model.Configuration;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Problem;
import org.quorate.model.options.OptionCatalog;
import org.quorate.state.Access.Right;
import org.quorate.state.ClusterState;

/** The ACL objects of a configuration: which user has which permissions. */
public final class Acls {

    private static final Set<String> WHOLE = Set.of("/cib", "//cib", "/*");

    private final List<OpaqueElement> objects;
    private final Selector selector;

    /** One {@code acl_permission}. */
    private record Permission(String kind, String xpath) {}

    public Acls(Configuration configuration, Selector selector) {
        this.selector = selector;
        objects = configuration.extras().elements().stream().filter(kept -> kept.name().equals("acls"))
                .flatMap(section -> section.children().stream()).toList();
    }

    public static boolean areWanted(Configuration configuration) {
        return OptionCatalog.isOn(configuration, "enable-acl");
    }

    public static boolean areEnforced(ClusterState state) {
        return state.cib().access().isAclConfirmed() && areWanted(state.configuration());
    }

    /** Empty if no object names the user or one of the groups. */
    public Optional<Rights> of(String user, Set<String> groups) {
        var own = holders().filter(holder -> holder.name().equals("acl_group")
                ? groups.contains(name(holder))
                : user.equals(name(holder))).toList();
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(rights(own.stream().flatMap(this::permissions).toList()));
    }

    private Stream<OpaqueElement> holders() {
        return objects.stream().filter(object -> !object.name().equals("acl_role"));
    }

    private static String name(OpaqueElement object) {
        return object.attribute("name").or(() -> object.attribute("id")).orElse("");
    }

    private Stream<Permission> permissions(OpaqueElement holder) {
        return holder.children().stream().flatMap(child -> child.name().startsWith("role")
                ? role(name(child)).stream().flatMap(role -> role.children().stream())
                : Stream.of(child)).map(Acls::permission);
    }

    private Optional<OpaqueElement> role(String id) {
        return objects.stream().filter(object -> object.name().equals("acl_role") && name(object).equals(id))
                .findFirst();
    }

    private static Permission permission(OpaqueElement written) {
        var tests = Stream
                .concat(written.attribute("reference").or(() -> written.attribute("ref"))
                        .map(id -> "[@id='" + id + "']").stream(),
                        written.attribute("attribute").map(name -> "[@" + name + "]").stream())
                .collect(Collectors.joining());
        var type = written.attribute("object-type").or(() -> written.attribute("tag"));
        return new Permission(written.attribute("kind").orElse(written.name()),
                written.attribute("xpath")
                        .orElse(type.isEmpty() && tests.isEmpty() ? "" : "//" + type.orElse("*") + tests)
                        .strip());
    }

    private Rights rights(List<Permission> all) {
        if (obstacle(all).isPresent()) {
            return Rights.of(Right.NONE);
        }
        var writable = paths(all, "write");
        var readOnly = paths(all, "read").stream().filter(path -> !WHOLE.contains(path)).toList();
        if (writable.stream().anyMatch(WHOLE::contains) && readOnly.isEmpty()) {
            return Rights.of(Right.ADMIN);
        }
        return writable.isEmpty()
                ? Rights.of(Right.READ)
                : new Rights(Right.OPERATE, List.of(new Scope(writable, readOnly)));
    }

    private List<String> paths(List<Permission> all, String kind) {
        return all.stream().filter(one -> one.kind().equals(kind) && isUnderstood(one)).map(Permission::xpath)
                .toList();
    }

    private boolean isUnderstood(Permission permission) {
        return WHOLE.contains(permission.xpath())
                || selector.select(Element.of("cib"), permission.xpath()).isPresent();
    }

    /**
     * Status, history and explanations cannot be cut to a part of the CIB, so a reader sees all or nothing.
     */
    private Optional<String> obstacle(List<Permission> all) {
        if (all.stream().anyMatch(one -> !one.kind().equals("read") && !one.kind().equals("write"))) {
            return Optional.of("nothing can be hidden from a reader, so 'deny' takes all rights away; "
                    + "passwords are masked without it");
        }
        if (all.stream().anyMatch(one -> one.kind().equals("read") && !isUnderstood(one))) {
            return Optional.of("one of its 'read' rules is not understood");
        }
        return all.stream().anyMatch(one -> WHOLE.contains(one.xpath()))
                ? Optional.empty()
                : Optional.of("a part of the cluster cannot be shown alone; add a role with 'read cib'");
    }

    /** What grants less than it says. */
    public List<Problem> warnings() {
        var warnings = new ArrayList<Problem>();
        holders().forEach(holder -> {
            var path = holder.name() + " " + name(holder);
            holder.children().stream()
                    .filter(child -> child.name().startsWith("role") && role(name(child)).isEmpty())
                    .forEach(child -> warnings.add(new Problem(path, "there is no role " + name(child))));
            var all = permissions(holder).toList();
            all.stream().filter(one -> !isUnderstood(one))
                    .forEach(one -> warnings.add(new Problem(path,
                            "'" + one.xpath() + "' is no XPath of elements, and grants nothing")));
            obstacle(all)
                    .ifPresent(why -> warnings.add(new Problem(path, "grants nothing by itself: " + why)));
        });
        return warnings;
    }

    public boolean isEmpty() {
        return objects.isEmpty();
    }
}
