package org.quorate.crmsh.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.text.IpAddress;
import org.quorate.model.text.Suggestion;

/**
 * A configuration template that an operator fills in.
 *
 * @param needs the prerequisites on the nodes
 * @param template statements with placeholders: {@code {id}} and {@code {unit}} anywhere, and
 *     {@code name={input}} as a whole word, in which letters and {@code ://} may come before the input
 */
public record Wizard(String name, String title, String needs, List<Input> inputs, String template) {

    private static final Pattern GAP = Pattern.compile("\\{(id|unit)}|( \\w+=)(\\w+://|)\\{(\\w+)}");
    private static final Pattern UNIT = Pattern.compile("[\\w@.-]*");

    /**
     * A parameter of a wizard.
     *
     * @param fallback the value if none is given; if it is empty too, the agent's default applies
     */
    public record Input(String name, String help, boolean isRequired, String fallback) {

        public boolean isSecret() {
            return name.equals("password");
        }

        static Input required(String name, String help) {
            return new Input(name, help, true, "");
        }

        static Input optional(String name, String fallback, String help) {
            return new Input(name, help, false, fallback);
        }
    }

    /** Every unknown, missing or malformed parameter. */
    public List<Problem> problems(Map<String, String> given) {
        var problems = new ArrayList<String>();
        var names = inputs.stream().map(Input::name).toList();
        given.keySet().stream().filter(key -> !names.contains(key))
                .forEach(key -> problems
                        .add("there is no parameter '" + key + "'" + Suggestion.hint(key, names)));
        missing(given).forEach(input -> problems.add(input.name() + "= is missing: " + input.help()));
        var id = value("id", given);
        if (!id.isEmpty() && !ResourceId.isValid(id)) {
            problems.add("'" + id + "' is not an id; use letters, digits, '-', '_' and '.'");
        }
        if (!UNIT.matcher(value("unit", given)).matches()) {
            problems.add("'" + value("unit", given) + "' is not the name of a unit, such as nginx");
        }
        var ip = value("ip", given);
        if (!ip.isEmpty() && IpAddress.parse(ip).isEmpty()) {
            problems.add("'" + ip + "' is not an IP address; the prefix length goes in cidr_netmask=");
        }
        return problems.stream().map(problem -> new Problem(name, problem)).toList();
    }

    public List<Input> missing(Map<String, String> given) {
        return inputs.stream().filter(input -> input.isRequired() && value(input.name(), given).isEmpty())
                .toList();
    }

    /** Fills in the template with valid parameters. Values are quoted, so they cannot be parsed as syntax. */
    public String text(Map<String, String> given) {
        return GAP.matcher(template).replaceAll(gap -> {
            if (gap.group(2) == null) {
                return Matcher.quoteReplacement(value(gap.group(1), given));
            }
            var value = value(gap.group(4), given).replace("\\", "\\\\").replace("\"", "\\\"");
            return value.isEmpty()
                    ? ""
                    : Matcher.quoteReplacement(gap.group(2) + '"' + gap.group(3) + value + '"');
        });
    }

    private String value(String key, Map<String, String> given) {
        return given.getOrDefault(key, inputs.stream().filter(input -> input.name().equals(key))
                .map(Input::fallback).findFirst().orElse(""));
    }
}
