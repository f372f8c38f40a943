package org.quorate.language;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.Limits;
import org.quorate.model.Problem;

/**
 * Splits text into logical lines and words. A trailing {@code \} continues a line. A line that begins with
 * {@code #} is a comment. Quotes and backslashes work as in a POSIX shell, but in double quotes a backslash
 * escapes only {@code "} and {@code \}. A quote may span lines. The text after the keyword {@code xml} is one
 * verbatim word.
 *
 * <p>For pasted text, {@link Typography} defines which characters count as blanks or quotes, and which are
 * ignored. Inside quotes every character is literal. A pasted prompt is skipped.
 */
public final class Lexer {

    /** Matches a prompt such as {@code crm(live/n1)configure#}. */
    private static final Pattern PROMPT = Pattern.compile("crm\\([\\w./@-]*\\)\\w*#");

    private static final Pattern ATTRIBUTE = Pattern
            .compile("#[\\w-]+[\\s\\\\]+(?:\\w+:)?(?:eq|ne|lt|gt|lte|gte)\\s", Pattern.CASE_INSENSITIVE);

    /** The number of statements in a portion. */
    private static final int PORTION = 1_000;

    private final String text;
    private final List<List<Token>> lines = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private List<Token> words = new ArrayList<>();
    private final TreeMap<Integer, String> comments = new TreeMap<>();
    private int at;
    private int line = 1;
    private int lineStart;
    private boolean isAfterPrompt;

    private Lexer(String text) {
        this.text = text;
    }

    /**
     * The result of splitting a text.
     *
     * @param lines the logical lines, none of them empty
     * @param problems quotes that are never closed
     * @param comments the comment lines, by line number
     */
    public record Lexed(List<List<Token>> lines, List<Problem> problems,
            SortedMap<Integer, String> comments) {

        public Lexed {
            lines = List.copyOf(lines);
            problems = List.copyOf(problems);
            comments = Collections.unmodifiableSortedMap(new TreeMap<>(comments));
        }
    }

    public static Lexed lex(String text) {
        var lexer = new Lexer(text);
        lexer.run(Integer.MAX_VALUE);
        return new Lexed(lexer.lines, lexer.problems, lexer.comments);
    }

    /** Turns command-line arguments into tokens, with columns as if single spaces separated them. */
    public static List<Token> words(List<String> arguments) {
        var words = new ArrayList<Token>();
        int column = 1;
        for (var argument : Typography.unquoted(arguments)) {
            // Scripts written for crmsh, such as Puppet's, quote an id once more. No id contains a quote.
            var isQuotedId = argument.startsWith("$id") && argument.matches("\\$id(-ref)?=\"[^\"]*\"");
            words.add(new Token(isQuotedId ? argument.replace("\"", "") : argument, 0, column));
            column += argument.length() + 1;
        }
        return words;
    }

    /** Splits a long text a portion at a time, so that its reader can give up early. */
    static Iterator<Lexed> portions(String text) {
        var lexer = new Lexer(text);
        return Stream.generate(lexer::nextPortion).takeWhile(Optional::isPresent).map(Optional::orElseThrow)
                .iterator();
    }

    private Optional<Lexed> nextPortion() {
        if (at >= text.length()) {
            return Optional.empty();
        }
        lines.clear();
        problems.clear();
        comments.clear();
        run(PORTION);
        return Optional.of(new Lexed(lines, problems, comments));
    }

    private void run(int mostLines) {
        var prompt = PROMPT.matcher(text);
        while (at < text.length() && lines.size() < mostLines) {
            if (words.size() > Limits.WORDS) {
                problems.add(words.getFirst().problem("this statement has more "
                        + "than " + Limits.WORDS + " words"));
                words.clear();
                at = text.length();
                break;
            }
            char c = text.charAt(at);
            if (c == '\n') {
                endLogicalLine();
                newLine();
            } else if (isContinuation()) {
                continueLine();
            } else if (Typography.isBlank(c) || Typography.isInvisible(c)) {
                at++;
            } else if (words.isEmpty() && prompt.region(at, text.length()).lookingAt()) {
                at = prompt.end();
                isAfterPrompt = true;
            } else if (isAfterPrompt && c == '>' && text.substring(lineStart, at).isBlank()) {
                // The prompt of a continuation line.
                at++;
            } else if (c == '#' && (words.isEmpty() || beginsComment() || endsInComment())) {
                skipComment();
            } else if (c == '<' && words.size() == 1 && words.getFirst().is("xml")) {
                restOfLine();
            } else {
                word();
            }
        }
        endLogicalLine();
    }

    /** Whether a backslash ends the line. Trailing blanks are ignored. */
    private boolean isContinuation() {
        if (text.charAt(at) != '\\') {
            return false;
        }
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != '\n' && Typography.isBlank(text.charAt(end))) {
            end++;
        }
        return end == text.length() || text.charAt(end) == '\n';
    }

    private void continueLine() {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
        if (end >= 0) {
            newLine();
        }
    }

    /**
     * Whether a {@code #} inside a statement starts a comment. It must come first on its line, and not be a
     * rule attribute such as {@code #uname}.
     */
    private boolean beginsComment() {
        boolean isFirst = text.substring(lineStart, at).chars().allMatch(c -> Typography.isBlank((char) c));
        boolean isTested = words.getLast().is("defined") || words.getLast().is("not_defined");
        return isFirst && !isTested && !ATTRIBUTE.matcher(text).region(at, text.length()).lookingAt();
    }

    /** Whether a {@code #} after a statement's words stands alone. No attribute or value is written so. */
    private boolean endsInComment() {
        return at + 1 < text.length() && Typography.isBlank(text.charAt(at + 1))
                && text.charAt(at + 1) != '\n'
                && !words.getLast().text().matches("(?i)(?:\\w+:)?(?:eq|ne|lt|gt|lte|gte)|set|-m|--message")
                && !(words.size() > 2 && words.get(words.size() - 2).is("set"));
    }

    private void newLine() {
        at++;
        line++;
        lineStart = at;
    }

    private void endLogicalLine() {
        isAfterPrompt = false;

        if (!words.isEmpty()) {
            lines.add(List.copyOf(words));
            words = new ArrayList<>();
        }
    }

    /**
     * A commented-out line does not end its statement: its backslash still counts.
     */
    private void skipComment() {
        if (at > 0 || !text.startsWith("#!")) {
            int end = text.indexOf('\n', at);
            var comment = text.substring(at, end < 0 ? text.length() : end);
            comments.put(line, words.isEmpty() ? comment : comment.replaceFirst("\\\\\\s*$", ""));
        }
        while (at < text.length() && text.charAt(at) != '\n') {
            if (!words.isEmpty() && isContinuation()) {
                continueLine();
                return;
            }
            at++;
        }
    }

    /** Takes XML verbatim, including its quotes. */
    private void restOfLine() {
        int startLine = line;
        int startColumn = at - lineStart + 1;
        var rest = new StringBuilder();
        while (at < text.length() && text.charAt(at) != '\n') {
            if (isContinuation()) {
                continueLine();
                rest.append(' ');
            } else {
                rest.append(text.charAt(at));
                at++;
            }
        }
        words.add(new Token(rest.toString().strip(), startLine, startColumn));
    }

    private void word() {
        int startLine = line;
        int startColumn = at - lineStart + 1;
        var word = new StringBuilder();
        while (at < text.length() && !Typography.isBlank(text.charAt(at)) && !isContinuation()) {
            char c = text.charAt(at);
            int curly = word.isEmpty() || word.charAt(word.length() - 1) == '='
                    ? Typography.closing(text, at)
                    : -1;
            if (c == '"' || c == '\'') {
                quoted(c, word);
            } else if (curly > 0) {
                word.append(text, at + 1, curly);
                at = curly + 1;
            } else if (Typography.isInvisible(c)) {
                at++;
            } else if (c == '\\' && at + 1 < text.length()) {
                word.append(text.charAt(at + 1));
                at += 2;
            } else {
                word.append(c);
                at++;
            }
        }
        words.add(new Token(word.toString(), startLine, startColumn));
    }

    private void quoted(char quote, StringBuilder word) {
        int end = closing(quote);
        if (end < 0) {
            problems.add(new Token("", line, at - lineStart + 1)
                    .problem("the quote " + quote + " opened here is never closed"));
            end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
        }
        at++;
        while (at < end) {
            char c = text.charAt(at);
            if (c == '\\' && quote == '"' && at + 1 < end && isProtected(text.charAt(at + 1))) {
                word.append(text.charAt(at + 1));
                at += 2;
            } else if (c == '\n') {
                word.append(c);
                newLine();
            } else {
                word.append(c);
                at++;
            }
        }
        at = end < text.length() && text.charAt(end) == quote ? end + 1 : end;
    }

    private int closing(char quote) {
        for (int i = at + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == quote) {
                return i;
            }
            if (c == '\\' && quote == '"' && i + 1 < text.length() && isProtected(text.charAt(i + 1))) {
                i++;
            }
        }
        return -1;
    }

    private static boolean isProtected(char c) {
        return c == '"' || c == '\\';
    }
}
