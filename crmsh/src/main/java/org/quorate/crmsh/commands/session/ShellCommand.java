package org.quorate.crmsh.commands.session;

import java.util.List;
import java.util.Optional;
import org.quorate.language.Token;

/**
 * A command of a level.
 *
 * @param usage the argument syntax, such as {@code <rsc> [<node>]}
 * @param action runs the command; throws {@link Refusal} on failure
 */
public record ShellCommand(String name, List<String> aliases, String usage, Arity arity, Action action) {

    private static final String JSON = "--json";
    private static final String JSON_USAGE = "[" + JSON + "]";

    public ShellCommand {
        aliases = List.copyOf(aliases);
    }

    /** The allowed number of arguments. */
    public record Arity(int least, int most) {

        public static final Arity NONE = new Arity(0, 0);
        public static final Arity ANY = new Arity(0, Integer.MAX_VALUE);

        public static Arity of(int least, int most) {
            return new Arity(least, most);
        }

        public static Arity atLeast(int least) {
            return new Arity(least, Integer.MAX_VALUE);
        }

        public boolean allows(int words) {
            return words >= least && words <= most;
        }
    }

    /** The implementation of a command. */
    @FunctionalInterface
    public interface Action {

        void run(Arguments arguments);
    }

    /** The action of a crmsh command that Quorate does not support. */
    private record Advice(String text) implements Action {

        @Override
        public void run(Arguments arguments) {
            throw Refusal.because(text);
        }
    }

    /** A crmsh command that Quorate does not support. It fails and names its replacement. */
    public static ShellCommand replaced(String name, String advice) {
        return of(name, "", Arity.ANY, new Advice(name + ": " + advice));
    }

    public static ShellCommand of(String name, String usage, Arity arity, Action action) {
        return new ShellCommand(name, List.of(), usage, arity, action);
    }

    /** The message that names the replacement; empty unless the command is {@link #replaced}. */
    public Optional<String> advice() {
        return action instanceof Advice(var text) ? Optional.of(text) : Optional.empty();
    }

    /** The same command with the option {@code --json}; see {@link Arguments#wantsJson}. */
    public ShellCommand withJson() {
        return new ShellCommand(name, aliases, (usage + " " + JSON_USAGE).strip(), arity, action);
    }

    /** Takes {@code --json} out of the words. In {@code OBJECT set NAME --json} it is a value and stays. */
    public Arguments arguments(Token word, List<Token> words) {
        if (!usage.endsWith(JSON_USAGE) || (words.size() > 1 && words.get(1).text().equals("set"))) {
            return new Arguments(word, words);
        }
        var others = words.stream().filter(token -> !token.text().equals(JSON)).toList();
        return new Arguments(word, others, others.size() < words.size());
    }

    public ShellCommand alias(String... others) {
        return new ShellCommand(name, List.of(others), usage, arity, action);
    }
}
