package org.quorate.codec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.model.Limits;
import org.quorate.model.Problem;
import org.quorate.model.text.Printable;

/**
 * A user's file as text. It is UTF-8, unless a byte-order mark says otherwise. Compression, line endings and
 * the colour codes of a terminal are taken off. The format is told by the content, not by the name.
 *
 * @param text with plain line feeds; XML begins at the root element, which keeps its position
 * @param problems the lines that have bytes which are not text, outside their comments
 */
public record SavedFile(Kind kind, String text, List<Problem> problems) {

    private static final int MOST_PROBLEMS = 10;
    private static final Pattern TERMINAL_CODES = Pattern
            .compile("\u001b(?:\\[[0-?]*[ -/]*[@-~]|\\][^\u0007\u001b\n]*(?:\u0007|\u001b\\\\)"
                    + "|[(-/][0-~]|[=>])|\u000f");
    private static final Pattern XML_BEGINS = Pattern
            .compile("\\A\\s*<|(?m)^[ \\t]*<(?=\\?xml|!--|(?:cib|configuration)\\b)");
    private static final Pattern XML_DECLARATION = Pattern.compile("<\\?xml[^>]*\\?>");
    private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?-->");
    /**
     * Quoted text, or else a comment. Keepalived's begin with an exclamation mark too. The node attributes of
     * rules, such as {@code #uname}, begin none.
     */
    private static final Pattern LINE_COMMENT = Pattern.compile("\"[^\"\n]*\"|'[^'\n]*'|(?<!\\S)"
            + "((?:!|#(?!(?:uname|id|kind|is_dc|role|cluster-name|site-name)\\s))[^\n]*)");
    /** What decoding puts in the place of wrong bytes, and the zeros of UTF-16 that has no mark. */
    private static final Pattern NOT_TEXT = Pattern.compile("[" + Printable.UNDECODABLE + "\0]");

    /** The format of a file's content. */
    public enum Kind {
        /** A whole CIB, or only its configuration section. */
        XML,
        /** A configuration in the API's JSON form. */
        JSON,
        /** Lines of text. */
        LINES
    }

    public SavedFile {
        problems = List.copyOf(problems);
    }

    /** Reads a stream, up to the limit of a file. */
    public static SavedFile read(InputStream in) throws IOException {
        var bytes = in.readNBytes(Limits.FILE + 1);
        if (bytes.length > Limits.FILE) {
            throw new CodecException("is larger than 100 MB", "");
        }
        return of(bytes);
    }

    /**
     * Reads a file.
     *
     * @throws CodecException if its compression is damaged or unsupported
     */
    public static SavedFile of(byte[] bytes) {
        var unpacked = Compression.unpacked(bytes);
        var decoded = new String(unpacked, marked(unpacked)).replaceFirst("^\ufeff", "");
        var text = TERMINAL_CODES.matcher(decoded.replace("\r\n", "\n").replace('\r', '\n')).replaceAll("");
        if (text.stripLeading().startsWith("{")) {
            return new SavedFile(Kind.JSON, text, problems(Kind.JSON, text));
        }
        var xml = XML_BEGINS.matcher(text);
        if (text.indexOf('<') >= 0 && xml.find()) {
            var element = element(text, xml.end() - 1);
            return new SavedFile(Kind.XML, element, problems(Kind.XML, element));
        }
        return new SavedFile(Kind.LINES, text, problems(Kind.LINES, text));
    }

    /** The same text in UTF-8, for a parser. Throws the first problem as a {@link CodecException}. */
    public byte[] bytes() {
        if (!problems.isEmpty()) {
            throw new CodecException(problems.getFirst().message(), problems.getFirst().path());
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The lines of a settings file, cleaned of characters that only look like blanks. */
    public List<String> settings() {
        return text.replace('\u00a0', ' ').replace("\ufeff", "").lines().toList();
    }

    private static Charset marked(byte[] bytes) {
        if (Compression.begins(bytes, 0xff, 0xfe, 0, 0) || Compression.begins(bytes, 0, 0, 0xfe, 0xff)) {
            return StandardCharsets.UTF_32;
        }
        return Compression.begins(bytes, 0xff, 0xfe) || Compression.begins(bytes, 0xfe, 0xff)
                ? StandardCharsets.UTF_16
                : StandardCharsets.UTF_8;
    }

    private static List<Problem> problems(Kind kind, String text) {
        if (!NOT_TEXT.matcher(text).find()) {
            return List.of();
        }
        var lines = withoutComments(kind, text).lines().toList();
        var problems = new ArrayList<Problem>();
        for (int line = 0; line < lines.size() && problems.size() < MOST_PROBLEMS; line++) {
            var wrong = NOT_TEXT.matcher(lines.get(line));
            if (wrong.find()) {
                problems.add(new Problem("line " + (line + 1) + ", column " + (wrong.start() + 1),
                        "this is not UTF-8; save the file as UTF-8, or convert it, as in: "
                                + "iconv -f WINDOWS-1252 -t UTF-8 FILE"));
            }
        }
        return List.copyOf(problems);
    }

    private static String withoutComments(Kind kind, String text) {
        return switch (kind) {
            case JSON -> text;
            case XML -> XML_COMMENT.matcher(text).replaceAll(comment -> blanked(comment.group()));
            case LINES -> LINE_COMMENT.matcher(text).replaceAll(found -> found.group(1) == null ? "$0" : "");
        };
    }

    /** Blanks out what precedes the root element: a line of program output, and the declaration. */
    private static String element(String text, int begin) {
        var declaration = XML_DECLARATION.matcher(text).region(begin, text.length());
        int from = declaration.lookingAt() ? declaration.end() : begin;
        return blanked(text.substring(0, from))
                + text.substring(from, Math.max(from, text.lastIndexOf('>') + 1));
    }

    /** What follows keeps its line and column. */
    private static String blanked(String text) {
        return text.replaceAll("[^\n]", " ");
    }
}
