package org.quorate.language;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.OpaqueElement;

/** Parses and prints {@code role}, {@code user}, {@code acl_target} and {@code acl_group}. */
final class RightsSyntax {

    private static final Set<String> RIGHTS = Set.of("read", "write", "deny");
    /** The attribute of a permission that each word sets. */
    private static final Map<String, String> SUBJECTS = Map.of("xpath", "xpath", "ref", "reference",
            "reference",
            "reference", "type", "object-type", "tag", "object-type", "attr", "attribute", "attribute",
            "attribute");
    private static final String PRIMITIVE = "//primitive[@id='$1']";
    private static final String PROPERTIES = "//crm_config/cluster_property_set";
    /** The XPath shortcuts. {@code $1} and {@code $2} are their arguments. */
    private static final Map<String, String> SHORT = new TreeMap<>(Map.ofEntries(Map.entry("cib", "/cib"),
            Map.entry("status", "/cib/status"), Map.entry("property", PROPERTIES),
            Map.entry("property:$1", PROPERTIES + "/nvpair[@name='$1']"),
            Map.entry("meta:$1", PRIMITIVE + "/meta_attributes"),
            Map.entry("meta:$1:$2", PRIMITIVE + "/meta_attributes/nvpair[@name='$2']"),
            Map.entry("params:$1", PRIMITIVE + "/instance_attributes"),
            Map.entry("params:$1:$2", PRIMITIVE + "/instance_attributes/nvpair[@name='$2']"),
            Map.entry("utilization:$1", PRIMITIVE + "/utilization"),
            Map.entry("location:$1", "//rsc_location[@id='cli-prefer-$1' and @rsc='$1']"),
            Map.entry("node", "//nodes/node"), Map.entry("node:$1", "//nodes/node[@uname='$1']"),
            Map.entry("nodeattr", "//nodes/node/instance_attributes"),
            Map.entry("nodeattr:$1", "//nodes/node/instance_attributes/nvpair[@name='$1']"),
            Map.entry("nodeutil", "//nodes/node/utilization"),
            Map.entry("nodeutil:$1", "//nodes/node[@uname='$1']/utilization")));

    private final Cursor cursor;
    private final String id;
    private final List<OpaqueElement> children = new ArrayList<>();

    private RightsSyntax(Cursor cursor, String id) {
        this.cursor = cursor;
        this.id = id;
    }

    static Optional<OpaqueElement> read(Cursor cursor) {
        return cursor.takeId("an id").map(id -> new RightsSyntax(cursor, id.value()).object());
    }

    private OpaqueElement object() {
        var kind = cursor.keyword().text().toLowerCase(Locale.ROOT).replace("acl_", "");
        var object = KeptObjects.described(cursor, OpaqueElement.of("acl_" + kind, "id", id));
        while (!cursor.atEnd()) {
            if (kind.equals("target") || kind.equals("group")) {
                cursor.takeId("the id of a role")
                        .ifPresent(role -> children.add(OpaqueElement.of("role", "id", role.value())));
            } else if (kind.equals("user") && cursor.peek().text().startsWith("role:")) {
                children.add(
                        OpaqueElement.of("role_ref", "id", cursor.take().text().substring("role:".length())));
            } else if (cursor.peekIsOneOf(RIGHTS)) {
                permissions();
            } else {
                cursor.expected("read, write or deny");
                cursor.skipRest();
            }
        }
        return object.withChildren(children);
    }

    /** Adds one permission for each subject. A type and an attribute form one subject. */
    private void permissions() {
        var right = OpaqueElement.of("acl_permission", "kind", cursor.take().text().toLowerCase(Locale.ROOT));
        var own = cursor.takeNewId();
        var permission = KeptObjects.described(cursor, own.isEmpty() ? right : right.with("id", own));
        if (cursor.atEnd() || cursor.peekIsOneOf(RIGHTS)) {
            cursor.expected("what it is for, such as ref:ID");
        }
        var said = new HashSet<String>();
        while (!cursor.atEnd() && !cursor.peekIsOneOf(RIGHTS)) {
            var subject = subject(cursor.take());
            if (!said.add(subject.getKey())
                    || (said.size() > 1 && !said.equals(Set.of("object-type", "attribute")))) {
                add(permission);
                permission = right;
                said.retainAll(Set.of(subject.getKey()));
            }
            permission = permission.with(subject.getKey(), subject.getValue());
        }
        add(permission);
    }

    private void add(OpaqueElement permission) {
        children.add(permission.with("id", permission.attribute("id").orElse(id + "-" + children.size())));
    }

    private Map.Entry<String, String> subject(Token word) {
        var parts = word.text().split(":", 2);
        var attribute = SUBJECTS.get(parts[0].toLowerCase(Locale.ROOT));
        if (attribute != null && parts.length == 2) {
            return Map.entry(attribute, parts[1]);
        }
        var path = SHORT.entrySet().stream()
                .flatMap(one -> rewritten(word.text(), one.getKey(), one.getValue())).findFirst();
        if (path.isEmpty()) {
            cursor.problem(word,
                    "'" + word
                            + "' is not an ACL target: xpath:PATH, ref:ID, type:ELEMENT, "
                            + "attr:NAME, or a word such as cib, status or meta:RESOURCE");
        }
        return Map.entry("xpath", path.orElse(""));
    }

    /**
     * Rewrites a text that matches the template {@code form} with the template {@code other}; empty if it
     * does not match.
     */
    private static Stream<String> rewritten(String text, String form, String other) {
        var match = Pattern.compile(Pattern.quote(form).replaceAll("\\$\\d", "\\\\E([^:']+)\\\\Q"))
                .matcher(text);
        return match.matches() ? Stream.of(match.replaceFirst(other)) : Stream.empty();
    }

    /** The head line, then one for each role or permission. */
    static List<String> lines(OpaqueElement object, Predicate<String> showsId) {
        var id = KeptObjects.id(object);
        var lines = new ArrayList<>(
                KeptObjects.head(object.name().replaceFirst("acl_(role|user)", "$1") + " " + id, object));
        int head = lines.size();
        for (var child : object.children()) {
            var own = KeptObjects.id(child);
            lines.add(switch (child.name()) {
                case "role" -> own;
                case "role_ref" -> "role:" + own;
                default -> child.attribute("kind").orElse("")
                        + (own.equals(id + "-" + (lines.size() - head)) || !showsId.test(own)
                                ? ""
                                : " " + own + ":")
                        + KeptObjects.description(child) + subjects(child);
            });
        }
        return lines;
    }

    private static String subjects(OpaqueElement permission) {
        return permission.attribute("xpath").flatMap(path -> SHORT.entrySet().stream()
                .flatMap(one -> rewritten(path, one.getValue(), " " + one.getKey())).findFirst())
                .orElseGet(() -> Stream.of("xpath", "attr", "type", "ref")
                        .flatMap(word -> permission.attribute(SUBJECTS.getOrDefault(word, ""))
                                .map(value -> " " + word + ":" + Words.value(value)).stream())
                        .collect(Collectors.joining()));
    }
}
