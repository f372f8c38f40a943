package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A value that an alert agent gets, and that can be sealed: a recipient, or an attribute.
 *
 * @param owner the id of the alert, or of the recipient that has the value
 * @param name the attribute's, or {@link #RECIPIENT}
 */
public record AlertValue(String alert, String owner, String name, String value) {

    public static final String RECIPIENT = "recipient";
    private static final String SECTION = "alerts";
    private static final String SET = "instance_attributes";

    /** Its location, such as {@code alert trap community}. */
    public String path() {
        return "alert " + alert + " " + name;
    }

    /** For an earlier value in clear text, the sealed one that has its place now. Otherwise its own text. */
    public String sealedAsIn(List<AlertValue> sealed) {
        return sealed.stream()
                .filter(now -> !Secrets.isSealed(value) && owner.equals(now.owner) && name.equals(now.name))
                .map(AlertValue::value).findFirst().orElse(value);
    }

    public static Optional<OpaqueElement> section(Configuration configuration) {
        return configuration.extras().element(SECTION);
    }

    /** All values, in the order of the configuration. */
    public static List<AlertValue> of(Configuration configuration) {
        return section(configuration).map(AlertValue::of).orElse(List.of());
    }

    public static List<AlertValue> of(OpaqueElement section) {
        var all = new ArrayList<AlertValue>();
        var _ = rewritten(section, found -> {
            all.add(found);
            return Optional.of(found.value());
        });
        return all;
    }

    /**
     * The section with other values. Any other element than the alerts' section is returned as it is.
     *
     * @param how gives each value's new text, or nothing to remove it
     */
    public static OpaqueElement rewritten(OpaqueElement section, Function<AlertValue, Optional<String>> how) {
        return !section.name().equals(SECTION)
                ? section
                : section.withChildren(
                        section.children().stream().map(alert -> parts(id(alert), alert, how)).toList());
    }

    private static OpaqueElement parts(String alert, OpaqueElement owner,
            Function<AlertValue, Optional<String>> how) {
        var parts = new ArrayList<OpaqueElement>();
        for (var part : owner.children()) {
            switch (part.name()) {
                case RECIPIENT -> how.apply(new AlertValue(alert, id(part), RECIPIENT, value(part)))
                        .ifPresent(text -> parts.add(parts(alert, with(part, text), how)));
                case SET -> parts.add(pairs(part,
                        pair -> how.apply(new AlertValue(alert, id(owner), name(pair), value(pair)))));
                default -> parts.add(part);
            }
        }
        return owner.withChildren(parts);
    }

    private static OpaqueElement pairs(OpaqueElement set, Function<OpaqueElement, Optional<String>> how) {
        return set.withChildren(set.children().stream()
                .flatMap(pair -> (pair.name().equals("nvpair")
                        ? how.apply(pair).map(text -> with(pair, text))
                        : Optional.of(pair)).stream())
                .toList());
    }

    /** An element without a value stays without. */
    private static OpaqueElement with(OpaqueElement element, String text) {
        return text.equals(value(element)) ? element : element.with("value", text);
    }

    private static String id(OpaqueElement element) {
        return element.attribute("id").orElse("");
    }

    private static String name(OpaqueElement element) {
        return element.attribute("name").orElse("");
    }

    private static String value(OpaqueElement element) {
        return element.attribute("value").orElse("");
    }
}
