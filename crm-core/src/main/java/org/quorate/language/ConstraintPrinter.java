package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Constraint.Subject;

/** Prints constraints. Scores, roles and actions come from the XML, which has them as they were written. */
final class ConstraintPrinter {

    /** A list with more resources than this is a resource set. */
    private static final int PAIR = 2;

    private final Element element;

    private ConstraintPrinter(Constraint constraint) {
        element = ConfigurationCib.element(constraint);
    }

    /** The head line, then one line for every rule. */
    static List<String> lines(Constraint constraint, Predicate<String> showsId) {
        var lines = new ArrayList<>(List.of(new ConstraintPrinter(constraint).head(constraint)));
        if (constraint instanceof Constraint.Location(_, _, Preference.ByRules(var rules), _)) {
            rules.forEach(rule -> lines.add(RulePrinter.print(rule, showsId)));
        } else if (constraint instanceof Constraint.LocationOfMany(_, _, Preference.ByRules(var rules), _)) {
            rules.forEach(rule -> lines.add(RulePrinter.print(rule, showsId)));
        }
        return lines;
    }

    private String head(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Location one -> location(one.resource().value());
            case Constraint.LocationOfMany one -> location(many(one.subject()));
            case Constraint.Colocation _ ->
                colocation(resource("rsc", "role") + resource("with-rsc", "role"));
            case Constraint.ColocationOfSets one -> colocation(SetsPrinter.print(one.sets(), PAIR));
            case Constraint.Order _ -> order(resource("first", "action") + resource("then", "action"));
            case Constraint.OrderOfSets one -> order(SetsPrinter.print(one.sets(), PAIR));
            case Constraint.Ticket one -> "rsc_ticket " + one.id() + " " + one.ticket() + ":"
                    + (one.subject() instanceof Subject.Sets(var sets)
                            ? SetsPrinter.print(sets, 1)
                            : resource("rsc", "role"))
                    + option("loss-policy");
        };
    }

    private String location(String subject) {
        return "location " + element.id() + " " + subject + option("role") + option("resource-discovery")
                + element.attribute("node").map(node -> score() + " " + node).orElse("");
    }

    private static String many(Subject subject) {
        return switch (subject) {
            case Subject.One(var one) -> one.resource().value();
            case Subject.Pattern(var regex) -> Words.raw("/" + regex + "/");
            case Subject.Sets(var sets) -> "{" + SetsPrinter.print(sets, 0) + " }";
        };
    }

    private String colocation(String resources) {
        return "colocation " + element.id() + score() + resources + option("node-attribute")
                + option("influence");
    }

    private String order(String resources) {
        var kind = element.attribute("kind").or(() -> element.attribute("score"));
        return "order " + element.id() + kind.map(word -> " " + Scores.print(word)).orElse("") + resources
                + option("symmetrical") + option("require-all");
    }

    private String score() {
        return " " + Scores.print(element.attribute("score", "0"));
    }

    private String resource(String attribute, String qualifier) {
        return " " + element.attribute(attribute, "")
                + element.attribute(attribute + "-" + qualifier).map(word -> ":" + word).orElse("");
    }

    private String option(String name) {
        return element.attribute(name).map(value -> " " + name + "=" + Words.value(value)).orElse("");
    }
}
