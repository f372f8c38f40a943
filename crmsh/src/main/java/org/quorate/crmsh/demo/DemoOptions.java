package org.quorate.crmsh.demo;

import java.util.List;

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

    static DemoOptions parse(List<String> words) {
        var looks = Looks.AS_ALLOWED;
        var end = End.PROMPT;
        var subject = Subject.WEB;
        for (var i = 0; i < words.size(); i++) {
            switch (words.get(i)) {
                case "mysql" -> subject = Subject.MYSQL;
                case "pair" -> subject = Subject.PAIR;
                case "witness" -> subject = Subject.WITNESS;
                case "--plain" -> looks = Looks.PLAIN;
                case "--no-prompt" -> end = End.QUIT;
                case "--help", "-h" -> {
                    return new Help();
                }
                case "--measure" -> {
                    return measure(subject, words.subList(i + 1, words.size()));
                }
                default -> {
                    return new Wrong(words.get(i).startsWith("-")
                            ? "unknown option '" + words.get(i) + "'"
                            : "no demonstration of '" + words.get(i)
                                    + "'; try: crm demo mysql, crm demo witness, or crm demo pair");
                }
            }
        }
        return new Show(subject, looks, end);
    }

    private static DemoOptions measure(Subject subject, List<String> words) {
        if (subject == Subject.PAIR) {
            return new Wrong("a pair is measured by ./verify --compare pair");
        }
        if (subject == Subject.WITNESS) {
            return new Wrong("a witness is measured by ./verify --pair RUNS disk");
        }
        if (words.isEmpty()) {
            return new Measure(subject, subject == Subject.WEB ? RUNS : FEW_RUNS);
        }
        if (words.size() == 1 && words.getFirst().matches("\\d{1,4}")) {
            var runs = Integer.parseInt(words.getFirst());
            if (runs >= 1 && runs <= MOST_RUNS) {
                return new Measure(subject, runs);
            }
        }
        return new Wrong("--measure takes a number of runs from 1 to " + MOST_RUNS);
    }
}
