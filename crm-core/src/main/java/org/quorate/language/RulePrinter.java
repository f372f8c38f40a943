package org.quorate.language;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.model.Rule;

/** Prints rules. It works on their XML, which has scores and dates as they were written. */
final class RulePrinter {

    private RulePrinter() {}

    static String print(Rule rule, Predicate<String> showsId) {
        if (rule.reference().isPresent()) {
            return "rule $id-ref=" + Words.value(rule.reference().get());
        }
        var text = new StringBuilder("rule ");
        if (!rule.id().isEmpty() && showsId.test(rule.id())) {
            text.append("$id=").append(Words.value(rule.id())).append(' ');
        }
        rule.extras().attribute("role").ifPresent(role -> text.append("$role=").append(role).append(' '));
        var element = ConfigurationCib.element(rule);
        var score = element.attribute("score", "0");
        if (!rule.scoreAttribute().isEmpty()) {
            text.append(rule.scoreAttribute()).append(": ");
        } else if (!score.equals("INFINITY")) {
            text.append(Scores.print(score)).append(' ');
        }
        return text.append(tests(element)).toString();
    }

    private static String tests(Element rule) {
        return rule.children().stream().map(RulePrinter::test)
                .collect(Collectors.joining(" " + rule.attribute("boolean-op", "and") + " "));
    }

    private static String test(Element test) {
        return switch (test.name()) {
            case "rule" -> "( " + tests(test) + " )";
            case "expression" -> comparison(test);
            case "date_expression" -> "date " + date(test);
            case "rsc_expression" -> "agent" + pairs(test);
            case "op_expression" -> "operation " + word(test, "name") + pairs(test.without("name"));
            // This does not parse, so the object is printed as XML.
            default -> "<" + test.name() + ">";
        };
    }

    private static String comparison(Element test) {
        var operation = test.attribute("operation", "");
        if (operation.endsWith("defined")) {
            return operation + " " + word(test, "attribute");
        }
        var value = test.attribute("value", "");
        return word(test, "attribute") + " " + test.attribute("type").map(type -> type + ":").orElse("")
                + operation + " "
                + Words.raw(
                        test.attribute("value-source").map(from -> from + "{" + value + "}").orElse(value));
    }

    private static String date(Element test) {
        var fields = test.children().stream().map(RulePrinter::pairs).collect(Collectors.joining());
        return switch (test.attribute("operation", "")) {
            case "lt" -> "lt " + word(test, "end");
            case "gt" -> "gt " + word(test, "start");
            case "date_spec" -> "spec" + fields;
            default -> "in" + pairs(test.without("operation")) + fields;
        };
    }

    private static String word(Element test, String attribute) {
        return Words.raw(test.attribute(attribute, ""));
    }

    private static String pairs(Element element) {
        return SetPrinter.pairs(element.without("id").attributes());
    }
}
