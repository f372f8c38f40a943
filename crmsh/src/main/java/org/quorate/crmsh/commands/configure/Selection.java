package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.language.Printer;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;

/**
 * The objects that a command means. A term is an id or glob, {@code type:KEYWORD} or the keyword itself,
 * {@code tag:ID}, {@code related:ID} or {@code changed}. Terms are joined from left to right by {@code and}
 * or {@code or}; the default is {@code or}.
 */
public final class Selection {

    static final String CHANGED = "changed";

    private static final List<String> KEYWORDS = List.of("node", "primitive", "rsc_template", "group",
            "clone", "ms", "bundle", "tag", "location", "colocation", "order", "rsc_ticket",
            "fencing_topology", "property", "rsc_defaults", "op_defaults", "alert", "role", "user",
            "acl_target", "acl_group");
    private static final List<String> OPERATORS = List.of("and", "or");
    private static final String TYPE = "type:";
    private static final String TAG = "tag:";
    private static final String RELATED = "related:";
    private static final Pattern GLOB_PART = Pattern.compile("\\[!?[^]]+]|.", Pattern.DOTALL);

    private final List<String> terms;
    private final Configuration configuration;
    private final Predicate<Printer.Entry> isChanged;

    /** For a configuration without staged changes. */
    public Selection(List<String> terms, Configuration configuration) {
        this(terms, configuration, _ -> false);
    }

    Selection(List<String> terms, Configuration configuration, Predicate<Printer.Entry> isChanged) {
        this.terms = List.copyOf(terms);
        this.configuration = configuration;
        this.isChanged = isChanged;
    }

    public boolean takes(Printer.Entry entry) {
        boolean isTaken = terms.isEmpty();
        for (int i = 0; i < terms.size(); i++) {
            if (!isOperator(i)) {
                boolean matches = matches(terms.get(i), entry);
                boolean isAnd = isOperator(i - 1) && terms.get(i - 1).equals("and");
                isTaken = isAnd ? (isTaken && matches) : (isTaken || matches);
            }
        }
        return isTaken;
    }

    private boolean isOperator(int index) {
        return index > 0 && index < terms.size() - 1 && OPERATORS.contains(terms.get(index));
    }

    private boolean matches(String term, Printer.Entry entry) {
        if (term.startsWith(TAG)) {
            return resource(term.substring(TAG.length()))
                    .filter(tag -> tag instanceof Resource.Tag && refersTo(tag, entry.id())).isPresent();
        }
        if (term.startsWith(RELATED)) {
            return isRelated(term.substring(RELATED.length()), entry.id());
        }
        return term.equals(TYPE + entry.keyword()) || term.equals(entry.keyword())
                || (term.equals(CHANGED) && isChanged.test(entry)) || matchesGlob(term, entry.id());
    }

    private Optional<Resource> resource(String id) {
        return ResourceId.isKnown(id) ? configuration.resource(new ResourceId(id)) : Optional.empty();
    }

    private static boolean refersTo(Resource resource, String id) {
        return switch (resource) {
            case Resource.Tag tag -> tag.objects().contains(id);
            case Resource.Derived derived -> derived.template().value().equals(id);
            default -> resource.members().stream().anyMatch(member -> member.value().equals(id));
        };
    }

    private boolean isRelated(String what, String id) {
        boolean hasAgent = resource(what).isEmpty() && resource(id).filter(
                one -> one instanceof Resource.Primitive primitive
                        && primitive.agent().toString().contains(what))
                .isPresent();
        return id.equals(what) || hasAgent || resource(id).filter(one -> refersTo(one, what)).isPresent()
                || configuration.constraints().stream().filter(one -> one.id().value().equals(id))
                        .flatMap(one -> one.resources().stream()).anyMatch(one -> one.value().equals(what));
    }

    /** Supports {@code *}, {@code ?}, {@code [a-c]} and {@code [!a-c]}. */
    static boolean matchesGlob(String glob, String text) {
        // Whether the glob so far matches the first i characters.
        var reached = new boolean[text.length() + 1];
        reached[0] = true;
        for (var parts = GLOB_PART.matcher(glob); parts.find();) {
            var part = parts.group();
            var next = new boolean[reached.length];
            for (int i = 0; i < next.length; i++) {
                next[i] = part.equals("*")
                        ? reached[i] || (i > 0 && next[i - 1])
                        : i > 0 && reached[i - 1] && matchesCharacter(part, text.charAt(i - 1));
            }
            reached = next;
        }
        return reached[text.length()];
    }

    private static boolean matchesCharacter(String part, char c) {
        if (part.length() == 1) {
            return part.equals("?") || part.charAt(0) == c;
        }
        boolean isListed = false;
        for (int i = 1; i < part.length() - 1; i++) {
            boolean isRange = part.charAt(i) == '-' && i > 1 && i < part.length() - 2;
            isListed |= isRange ? part.charAt(i - 1) <= c && c <= part.charAt(i + 1) : part.charAt(i) == c;
        }
        return isListed != part.startsWith("[!");
    }

    /** A term that matches nothing is an error, unless it is a keyword or {@code changed}. */
    void refuseUnknown(List<Printer.Entry> entries) {
        var names = new ArrayList<String>(KEYWORDS);
        entries.forEach(entry -> names.add(entry.id()));
        for (int i = 0; i < terms.size(); i++) {
            var term = terms.get(i);
            if (!isOperator(i) && !term.equals(CHANGED)
                    && !KEYWORDS.contains(term.replaceFirst("^" + TYPE, ""))
                    && entries.stream().noneMatch(entry -> matches(term, entry))) {
                throw Refusal.because("there is no object '" + term + "'" + Suggestion.hint(term, names));
            }
        }
    }
}
