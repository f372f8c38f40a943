package org.quorate.crmsh.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.crmsh.commands.session.Refusal;

/**
 * Reads the manual pages (docs/man). A page describes each command under a {@code ###} heading that begins
 * with the command's name.
 */
final class Manual {

    private static final String FOLDER = "/org/quorate/crmsh/man/";
    private static final String HEADING = "### ";
    /** The indentation of a Markdown code block. */
    private static final String VERBATIM = "    ";
    /** The beginning of a list's item or of a table's row. */
    private static final Pattern ITEM = Pattern.compile("[-*] |\\|");
    private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)]\\([^)]+\\)");

    /** @param usage the heading: name and arguments */
    record Section(String usage, List<String> lines) {

        String name() {
            return usage.split("\\s", 2)[0];
        }

        /** The first sentence. */
        String summary() {
            var text = String.join(" ",
                    lines.stream().dropWhile(String::isBlank).takeWhile(line -> !line.isBlank())
                            .toList());
            int end = text.indexOf(". ");
            return plain(end < 0 ? text : text.substring(0, end + 1));
        }

        /** Joins text lines into paragraphs. Code lines and blank lines stay unchanged. */
        List<String> paragraphs() {
            var paragraphs = new ArrayList<String>();
            boolean isOpen = false;
            for (var line : lines) {
                boolean isText = !line.isBlank() && !line.startsWith(VERBATIM);
                if (isText && isOpen && !ITEM.matcher(line).lookingAt()) {
                    paragraphs.add(paragraphs.removeLast() + " " + plain(line).strip());
                } else {
                    paragraphs.add(plain(line));
                }
                isOpen = isText;
            }
            return paragraphs;
        }
    }

    static boolean isVerbatim(String line) {
        return line.startsWith(VERBATIM);
    }

    static String pageName(String level) {
        return level.isEmpty() ? "crm" : "crm-" + level;
    }

    /** A command's usage line, without its level; empty if no page describes the command. */
    Optional<String> usage(String level, String name) {
        return find(level, name).map(Section::usage);
    }

    Optional<Section> find(String level, String name) {
        return sections(level).stream().filter(section -> section.name().equals(name)).findFirst();
    }

    /** The commands of a level. The root also lists each level, by the title of its page. */
    List<Section> sections(String level) {
        var sections = parse(page(pageName(level)));
        if (level.isEmpty()) {
            for (var name : RootLevel.LEVELS) {
                var title = page(pageName(name)).lines().findFirst().orElse("").replaceFirst(".*?: ", "");
                sections.add(new Section(name, List.of("Level: " + title + ".")));
            }

        }
        return sections;
    }

    private static List<Section> parse(String page) {
        var sections = new ArrayList<Section>();
        List<String> lines = new ArrayList<>();
        for (var line : page.lines().toList()) {
            if (line.startsWith(HEADING)) {
                lines = new ArrayList<>();
                sections.add(new Section(plain(line.substring(HEADING.length())), lines));
            } else if (line.startsWith("#")) {
                lines = new ArrayList<>();
            } else {
                lines.add(line);
            }
        }
        return sections;
    }

    static String page(String name) {
        try (var in = Manual.class.getResourceAsStream(FOLDER + name + ".md")) {
            if (in == null) {
                throw Refusal.because("the manual page " + name + " is missing from this installation");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw Refusal.because("the manual page " + name + " cannot be read: " + e.getMessage());
        }
    }

    /** Removes Markdown markup. */
    private static String plain(String line) {
        return line.startsWith(VERBATIM)
                ? line
                : LINK.matcher(line).replaceAll("$1").replace("`", "").replace("**", "").replace("\\<", "<")
                        .replace("\\|", "|");
    }
}
