package org.quorate.crmsh.keepalived;

import org.quorate.crmsh.imported.Word;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Problem;

/** Parses lines into statements, handling quotes and braces. */
final class ConfParser {

    /** A block whose closing brace has not been read yet. */
    private record Open(Word keyword, List<Word> arguments, List<Statement> statements) {}

    private final Deque<Open> open = new ArrayDeque<>();
    private final List<Problem> problems = new ArrayList<>();
    /** The words of the current line. A block that opens now belongs to them. */
    private final List<Word> words = new ArrayList<>();

    /** The top-level statements, and any errors in the braces. */
    record Parsed(List<Statement> statements, List<Problem> problems) {}

    static Parsed parse(List<ConfText.Line> lines) {
        var parser = new ConfParser();
        var top = new Open(new Word("", "", 0), List.of(), new ArrayList<>());
        parser.open.push(top);
        for (var line : lines) {
            var found = words(line);
            if (found.isEmpty() || !found.getFirst().text().equals("{")) {
                parser.endLine();
            }
            found.forEach(parser::word);
        }
        parser.endLine();
        while (parser.open.size() > 1) {
            var unclosed = parser.open.peek().keyword();
            parser.problems.add(unclosed
                    .problem("the block of '" + unclosed + "' has no '}', or a nested block has none"));
            parser.endBlock();
        }
        return new Parsed(top.statements(), parser.problems);
    }

    private void word(Word word) {
        switch (word.text()) {
            case "{" -> {
                if (words.isEmpty()) {
                    problems.add(word.problem("this block has no keyword before its '{'"));
                }
                open.push(new Open(words.isEmpty() ? word : words.getFirst(),
                        words.isEmpty() ? List.of() : List.copyOf(words.subList(1, words.size())),
                        new ArrayList<>()));
                words.clear();
            }
            case "}" -> {
                endLine();
                if (open.size() == 1) {
                    problems.add(word.problem("this '}' has no matching '{'"));
                } else {
                    endBlock();
                }
            }
            default -> words.add(unquoted(word));
        }
    }

    private void endLine() {
        if (!words.isEmpty()) {
            top().statements()
                    .add(new Statement(words.getFirst(), words.subList(1, words.size()), List.of()));
            words.clear();
        }
    }

    private void endBlock() {
        var ended = open.pop();
        top().statements().add(new Statement(ended.keyword(), ended.arguments(), ended.statements()));
    }

    private Open top() {
        return Optional.ofNullable(open.peek()).orElseThrow();
    }

    /** Splits a line into words, keeping quotes. A brace is always a separate word. */
    private static List<Word> words(ConfText.Line line) {
        var words = new ArrayList<Word>();
        var word = new StringBuilder();
        char quote = 0;
        for (int i = 0; i <= line.text().length(); i++) {
            char each = i < line.text().length() ? line.text().charAt(i) : ' ';
            boolean isBrace = quote == 0 && (each == '{' || each == '}') && word.indexOf("$") < 0;
            if (i < line.text().length() && (quote != 0 || !(Character.isWhitespace(each) || isBrace))) {
                word.append(each);
                if (each == '\\' && i + 1 < line.text().length()) {
                    i++;
                    word.append(line.text().charAt(i));
                } else if (each == '"' || each == '\'') {
                    quote = quote == 0 ? each : quote == each ? 0 : quote;
                }
                continue;
            }
            if (!word.isEmpty()) {
                words.add(new Word(word.toString(), line.file(), line.number()));
                word.setLength(0);
            }
            if (isBrace) {
                words.add(new Word(String.valueOf(each), line.file(), line.number()));
            }
        }
        return words;
    }

    /** Removes double quotes. Single quotes inside them are kept for the shell. */
    private static Word unquoted(Word word) {
        var text = word.text();
        char outer = text.startsWith("'") ? '\'' : '"';
        var plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each == '\\' && i + 1 < text.length()) {
                i++;
                plain.append(text.charAt(i));
            } else if (each != outer) {
                plain.append(each);
            }
        }
        return word.with(plain.toString());
    }
}
