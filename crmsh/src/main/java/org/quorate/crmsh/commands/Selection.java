package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.language.Printer;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.Suggestion;

/**
 * Which objects a command means: ids with {@code *} and {@code ?}, {@code type:KEYWORD} or a keyword itself,
 * {@code tag:ID} for what a tag names, {@code related:ID} for an object and whatever names it, or for the
 * primitives of an agent.
 */
final class Selection {

    private static final List<String> KEYWORDS = List.of("node", "primitive", "rsc_template", "group",
            "clone", "ms", "bundle", "tag", "location", "colocation", "order", "rsc_ticket",
            "fencing_topology", "property", "rsc_defaults", "op_defaults");

    private static final String TAG = "tag:";
    private static final String RELATED = "related:";

    private final List<String> terms;
    private final Configuration configuration;

    Selection(List<String> terms, Configuration configuration) {
        this.terms = List.copyOf(terms);
        this.configuration = configuration;
    }

    boolean isAll() {
        return terms.isEmpty();
    }

    boolean takes(Printer.Entry entry) {
        return terms.isEmpty() || terms.stream().anyMatch(term -> matches(term, entry));
    }

    private boolean matches(String term, Printer.Entry entry) {
        if (term.startsWith(TAG)) {
            return configuration.resources().stream().filter(Resource.Tag.class::isInstance)
                    .filter(tag -> tag.id().value().equals(term.substring(TAG.length())))
                    .anyMatch(tag -> names(tag, entry.id()));
        }
        if (term.startsWith(RELATED)) {
            return isRelated(term.substring(RELATED.length()), entry);
        }
        var keyword = term.startsWith("type:") ? term.substring(5) : term;
        if (KEYWORDS.contains(keyword) || term.startsWith("type:")) {
            return entry.keyword().equals(keyword);
        }
        return isGlob(term, 0, entry.id(), 0);
    }

    private static boolean names(Resource container, String id) {
        return container.members().stream().anyMatch(member -> member.value().equals(id));
    }

    private boolean isRelated(String what, Printer.Entry entry) {
        return entry.id().equals(what) || configuration.resources().stream()
                .filter(resource -> resource.id().value().equals(entry.id()))
                .anyMatch(resource -> names(resource, what) || (resource instanceof Resource.Primitive one
                        && one.agent().toString().contains(what)))
                || configuration.constraints().stream()
                        .filter(constraint -> constraint.id().value().equals(entry.id()))
                        .anyMatch(constraint -> constraint.resources().stream()
                                .anyMatch(one -> one.value().equals(what)));
    }

    private static boolean isGlob(String glob, int g, String text, int t) {
        if (g == glob.length()) {
            return t == text.length();
        }
        char c = glob.charAt(g);
        if (c == '*') {
            return isGlob(glob, g + 1, text, t) || (t < text.length() && isGlob(glob, g, text, t + 1));
        }
        return t < text.length() && (c == '?' || c == text.charAt(t)) && isGlob(glob, g + 1, text, t + 1);
    }

    /** A term that means nothing that is there is an error; a keyword may mean nothing. */
    void refuseUnknown(List<Printer.Entry> entries) {
        var names = new ArrayList<String>(KEYWORDS);
        entries.forEach(entry -> names.add(entry.id()));
        for (var term : terms) {
            var keyword = term.startsWith("type:") ? term.substring(5) : term;
            if (!KEYWORDS.contains(keyword) && entries.stream().noneMatch(entry -> matches(term, entry))) {
                throw Refusal.because("there is no object '" + term + "'" + Suggestion.hint(term, names));
            }
        }
    }
}
