package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.Problem;

/**
 * Preprocesses a file as keepalived does on one node. It removes comments, expands includes and parameters,
 * and drops lines meant for other nodes.
 */
final class ConfText {

    /** The nesting limit for includes and parameters. */
    private static final int MAX_DEPTH = 16;
    private static final int MOST_LINES = 100_000;

    private static final Pattern INCLUDE = Pattern.compile("include[rmwba]?(_check)?\\s+(.+)");
    private static final Pattern CURLY = Pattern.compile("\\s[\u201c\u201d\u201e].*[\u201c\u201d]");
    private static final Pattern FOR_NODE = Pattern.compile("@(\\^?)(\\S+)\\s+(.*)", Pattern.DOTALL);
    private static final Pattern DEFINITION = Pattern.compile("\\$([A-Za-z_]\\w*)=(.*)", Pattern.DOTALL);
    private static final Pattern PARAMETER = Pattern.compile("\\$\\{(\\w+)}|\\$(\\w+)(?=\\s|$)");

    private final String node;
    private final Files files;
    private final Map<String, String> parameters = new TreeMap<>();
    private final List<Line> lines = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    /** The files that are being read, the outermost first. */
    private final List<String> reading = new ArrayList<>();
    private boolean isAbandoned;

    /** Resolves includes. */
    @FunctionalInterface
    public interface Files {

        /** The files that match a pattern, which is relative to the folder of {@code from}; maybe none. */
        List<SavedText> matching(String from, String pattern);
    }

    /** A non-empty line and its position. */
    record Line(String text, String file, int number) {

        Problem problem(String message) {
            return new Word(text, file, number).problem(message);
        }
    }

    /** The preprocessed lines and any errors. */
    record Read(List<Line> lines, List<Problem> problems, List<Problem> warnings) {}

    private ConfText(String node, Files files) {
        this.node = node;
        this.files = files;
        parameters.putAll(Map.of("_INSTANCE", node, "_HASH", "#", "_BANG", "!"));
    }

    /** Reads a file. The node name also serves as keepalived's config id (option -i). */
    static Read read(SavedText file, String node, Files files) {
        var text = new ConfText(node, files);
        text.file(file, 0);
        return new Read(List.copyOf(text.lines), List.copyOf(text.problems), List.copyOf(text.warnings));
    }

    private void file(SavedText file, int depth) {
        var folder = file.name().contains("/") ? file.name().substring(0, file.name().lastIndexOf('/')) : ".";
        parameters.put("_PWD", folder);
        reading.add(file.name());
        int number = 0;
        int begun = 0;
        var joined = new StringBuilder();
        for (var raw : file.text().lines().toList()) {
            number++;
            begun = joined.isEmpty() ? number : begun;
            var said = withoutComment(raw).replace('\u00a0', ' ').strip();
            if (CURLY.matcher(said).find() && said.indexOf('"') < 0) {
                warnings.add(new Line(said, file.name(), number)
                        .problem("curly quotes are part of the word, for keepalived too; write straight "
                                + "ones: \""));
            }
            boolean goesOn = said.endsWith("\\");
            joined.append(goesOn ? said.substring(0, said.length() - 1) : said);
            if (goesOn) {
                joined.append('\n');
                continue;
            }
            line(new Line(joined.toString().strip(), file.name(), begun), depth);
            joined.setLength(0);
        }
        line(new Line(joined.toString().strip(), file.name(), begun), depth);
        reading.removeLast();
    }

    /** Strips a comment. An unquoted {@code #} or {@code !} starts one anywhere in the line. */
    private static String withoutComment(String line) {
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char each = line.charAt(i);
            if (each == '\\') {
                i++;
            } else if (quote != 0) {
                quote = each == quote ? 0 : quote;
            } else if (each == '"' || each == '\'') {
                quote = each;
            } else if (each == '#' || each == '!' || isSlashComment(line, i)) {
                return line.substring(0, i);
            }
        }
        return line;
    }

    /** Users often write {@code //} comments. They work because keepalived ignores those words. */
    private static boolean isSlashComment(String line, int at) {
        return line.startsWith("//", at) && (at == 0 || Character.isWhitespace(line.charAt(at - 1)));
    }

    private void line(Line line, int depth) {
        if (line.text().isEmpty() || isAbandoned) {
            return;
        }
        if (depth > MAX_DEPTH || lines.size() > MOST_LINES) {
            refuseOnce(line, depth > MAX_DEPTH
                    ? "includes and parameters are nested more than " + MAX_DEPTH + " deep; does one contain "
                            + "itself?"
                    : "there are more than " + MOST_LINES + " lines");
            isAbandoned = true;
            return;
        }
        var meant = FOR_NODE.matcher(line.text());
        if (meant.matches()) {
            if (meant.group(2).equals(node) == meant.group(1).isEmpty()) {
                line(new Line(meant.group(3).strip(), line.file(), line.number()), depth + 1);
            }
            return;
        }
        var definition = DEFINITION.matcher(line.text());
        var include = INCLUDE.matcher(line.text());
        if (definition.matches()) {
            parameters.put(definition.group(1), definition.group(2).strip());
        } else if (include.matches()) {
            include(line, include.group(2).replaceAll("[\"']", ""), depth);
        } else if (line.text().startsWith("~")) {
            problems.add(
                    line.problem("a repeated line (~SEQ, ~LST) is not supported; write its lines out"));
        } else {
            replaced(line, depth);
        }
    }

    private void refuseOnce(Line line, String why) {
        if (problems.stream().noneMatch(problem -> problem.message().equals(why))) {
            problems.add(line.problem(why));
        }
    }

    private void include(Line line, String pattern, int depth) {
        var found = files.matching(line.file(), pattern);
        if (found.isEmpty()) {
            problems.add(
                    line.problem("no file here matches '" + pattern + "'; copy it from its node, or take the"
                            + " line out"));
        }
        var folder = parameters.get("_PWD");
        for (var file : found) {
            if (reading.contains(file.name())) {
                refuseOnce(line, file.name() + " includes "
                        + "itself: " + String.join(" -> ", reading) + " -> " + file.name());
            } else {
                file(file, depth + 1);
            }
        }
        parameters.put("_PWD", String.valueOf(folder));
    }

    /** Expands parameters. A multi-line value gives several lines. Undefined names are kept. */
    private void replaced(Line line, int depth) {
        var text = PARAMETER.matcher(line.text()).replaceAll(found -> {
            var name = found.group(1) == null ? found.group(2) : found.group(1);
            return Matcher.quoteReplacement(parameters.getOrDefault(name, found.group()));
        });
        if (text.equals(line.text())) {
            lines.add(new Line(text.replace('\n', ' '), line.file(), line.number()));
        } else {
            text.lines().forEach(part -> line(new Line(part.strip(), line.file(), line.number()), depth + 1));
        }
    }
}
