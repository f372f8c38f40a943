package org.quorate.agents;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An agent to test.
 *
 * @param parameters as {@code crm ra test} takes them
 * @param wrong invalid values that replace the parameters of the same name; may be empty
 * @param program another program that it needs; may be empty
 * @param pidFile its service's pid file, if the cluster should run it as a clone; otherwise empty
 */
record AgentTestCase(String agent, List<String> parameters, List<String> wrong, String program,
        String pidFile) {

    /** Parses a line of agents.txt. */
    static AgentTestCase of(String line) {
        var fields = Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
        return new AgentTestCase(fields.getFirst(), words(fields.get(1)), words(fields.get(2)), fields.get(3),
                fields.size() > 4 ? fields.get(4) : "");
    }

    private static List<String> words(String field) {
        return field.isEmpty() ? List.of() : List.of(field.split(" +", -1));
    }

    List<String> wrongParameters() {
        var all = new ArrayList<>(wrong);
        for (var parameter : parameters) {
            var name = parameter.substring(0, parameter.indexOf('=') + 1);
            if (name.isEmpty() || wrong.stream().noneMatch(other -> other.startsWith(name))) {
                all.add(parameter);
            }
        }
        return all;
    }
}
