package org.quorate.language;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Problem;

/**
 * Finds the line and column for a validation problem, which only names an object such as {@code primitive
 * web}.
 */
public final class ProblemLocator {

    private static final String LINE = "line ";

    private final List<List<Token>> statements;

    private ProblemLocator(List<List<Token>> statements) {
        this.statements = statements;
    }

    public static ProblemLocator of(String text) {
        return new ProblemLocator(Script.definitions(Lexer.lex(text).lines()));
    }

    /** Whether a statement defines that id, even if the statement is invalid. */
    public boolean define(String id) {
        return statements.stream().anyMatch(words -> words.size() > 1 && words.get(1).text().equals(id));
    }

    /** The word that a problem quotes first; empty when it quotes none. */
    public static String blamed(Problem problem) {
        var parts = problem.message().split("'", 3);
        return parts.length < 3 ? "" : parts[1];
    }

    /** Adds line and column to a problem, if the text has the object. */
    public Problem locate(Problem problem) {
        return statement(problem.path().split(" ", 3)).map(words -> word(words, blamed(problem)))
                .map(word -> word.problem(problem.toString())).orElse(problem);
    }

    /** Sorts problems by line. Those without a line come last. */
    public static List<Problem> inOrder(List<Problem> problems) {
        return problems.stream().sorted(Comparator.comparingInt(ProblemLocator::line)).toList();
    }

    private static int line(Problem problem) {
        var path = problem.path();
        int comma = path.indexOf(',');
        return path.startsWith(LINE) && comma > 0
                ? Integer.parseInt(path, LINE.length(), comma, 10)
                : Integer.MAX_VALUE;
    }

    private Optional<List<Token>> statement(String[] path) {
        return path.length < 2
                ? Optional.empty()
                : statements.stream().filter(words -> words.getFirst().is(path[0]) && words.stream().skip(1)
                        .anyMatch(word -> matchesWord(word, path[1]))).findFirst();
    }

    private static Token word(List<Token> words, String blamed) {
        return words.stream().skip(1).filter(word -> matchesWord(word, blamed) || isValueOf(word, blamed))
                .findFirst()
                .orElse(words.getFirst());
    }

    private static boolean isValueOf(Token word, String blamed) {
        return !blamed.isEmpty() && word.text().endsWith("=" + blamed);
    }

    /** Whether the token is the wanted word, alone or followed by a value. */
    private static boolean matchesWord(Token word, String wanted) {
        return !wanted.isEmpty() && (word.text().equals(wanted) || word.text().startsWith(wanted + "=")
                || word.text().startsWith(wanted + ":"));
    }
}
