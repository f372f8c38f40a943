package org.quorate.crmsh.demo;

import java.util.List;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.OptionParser;

/** The parsed arguments of {@code crm demo}. */
sealed interface DemoOptions {

    int RUNS = 20;
    /** The default number of runs for measurements that take a minute each. */
    int FEW_RUNS = 10;
    int MOST_RUNS = 1000;

    /** The service that the cluster runs. */
    enum Subject {
        WEB, MYSQL, PAIR, WITNESS
    }

    /** The output style. */
    enum Looks {
        AS_ALLOWED, PLAIN
    }

    /** Whether the demo ends at a prompt. */
    enum End {
        PROMPT, QUIT
    }

    record Show(Subject subject, Looks looks, End end) implements DemoOptions {}

    record Measure(Subject subject, int runs) implements DemoOptions {}

    record Help() implements DemoOptions {}

    record Wrong(String message) implements DemoOptions {}

    static DemoOptions parse(List<String> arguments) {
        var given = new OptionParser().flag("plain").flag("no-prompt").flag("help", "-h")
                .optionalValue("measure").parseLeniently(arguments);
        if (given.has("help")) {
            return new Help();
        }
        if (!given.problems().isEmpty()) {
            return new Wrong(given.problems().getFirst());
        }
        var name = String.join(" ", given.words());
        if (!List.of("", "mysql", "pair", "witness").contains(name)) {
            return new Wrong("no demonstration of '" + name
                    + "'; try: crm demo mysql, crm demo witness, or crm demo pair");
        }
        var subject = EnumWords.parse(Subject.class, name).orElse(Subject.WEB);
        return given.text("measure").map(runs -> measure(subject, runs))
                .orElseGet(() -> new Show(subject, given.has("plain") ? Looks.PLAIN : Looks.AS_ALLOWED,
                        given.has("no-prompt") ? End.QUIT : End.PROMPT));
    }

    private static DemoOptions measure(Subject subject, String text) {
        if (subject == Subject.PAIR) {
            return new Wrong("a pair is measured by ./verify --compare pair");
        }
        if (subject == Subject.WITNESS) {
            return new Wrong("a witness is measured by ./verify --pair RUNS disk");
        }
        if (text.isEmpty()) {
            return new Measure(subject, subject == Subject.WEB ? RUNS : FEW_RUNS);
        }
        if (text.matches("\\d{1,4}")) {
            var runs = Integer.parseInt(text);
            if (runs >= 1 && runs <= MOST_RUNS) {
                return new Measure(subject, runs);
            }
        }
        return new Wrong("--measure takes a number of runs from 1 to " + MOST_RUNS);
    }
}
