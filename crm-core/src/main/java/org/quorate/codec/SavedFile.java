package org.quorate.codec;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.quorate.model.Limits;
import org.quorate.model.Problem;

/**
 * Decodes a user's file to text. Accepts UTF-8 or UTF-16, a byte-order mark, any line endings, terminal
 * colour codes, and {@code gzip} or {@code bzip2} compression. The format is detected from the content, not
 * the name.
 *
 * @param text with plain line feeds; XML begins at the root element, which keeps its position
 * @param problems each place outside comments where bytes cannot be decoded
 */
public record SavedFile(Kind kind, String text, List<Problem> problems) {

    private static final int MOST_PROBLEMS = 10;
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    /** Artefacts of other systems and of terminals. Kept separate, because most files have none. */
    private static final class Foreign {

        /** Terminal escape sequences, such as colour codes. */
        private static final Pattern TERMINAL = Pattern
                .compile(
                        "\u001b(?:\\[[0-?]*[ -/]*[@-~]|\\][^\u0007\u001b]*(?:\u0007|\u001b\\\\)"
                                + "|[(-/][0-~]|[=>])|\u000f");
        private static final Pattern LINE_END = Pattern.compile("\r\n?|[\u0085\u2028\u2029]");

        private Foreign() {}

        static String removed(String text) {
            return TERMINAL.matcher(LINE_END.matcher(text).replaceAll("\n")).replaceAll("");
        }
    }

    /** The patterns that recognize the start of XML. */
    private static final class Xml {

        private static final Pattern BEGINS = Pattern
                .compile("(?m)^\\s*(<\\?xml|<!--|<(?:cib|configuration)\\b)");
        private static final Pattern DECLARATION = Pattern.compile("^\\s*<\\?xml[^>]*\\?>");
        private static final Pattern ENCODING = Pattern
                .compile("^\\s*<\\?xml[^>]*\\sencoding\\s*=\\s*[\"']([A-Za-z][A-Za-z0-9._-]*)[\"']");

        private Xml() {}
    }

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
        var unpacked = unpacked(bytes);
        var problems = new ArrayList<Problem>();
        var text = isPlain(unpacked)
                ? new String(unpacked, StandardCharsets.US_ASCII)
                : Foreign.removed(decoded(unpacked, problems));
        var first = text.stripLeading();
        if (first.startsWith("{")) {
            return new SavedFile(Kind.JSON, text, problems);
        }
        int begin = first.startsWith("<") ? text.indexOf('<') : xmlBegin(text);
        return begin < 0
                ? new SavedFile(Kind.LINES, text, problems)
                : new SavedFile(Kind.XML, element(text, begin), problems);
    }

    /** Where the XML begins, possibly after a line of program output; -1 if there is none. */
    private static int xmlBegin(String text) {
        if (text.indexOf('<') < 0) {
            return -1;
        }
        var begin = Xml.BEGINS.matcher(text);
        return begin.find() ? begin.start(1) : -1;
    }

    /** The same text in UTF-8. */
    public byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The lines of a settings file, cleaned of characters that only look like blanks. */
    public List<String> settings() {
        return text.replace('\u00a0', ' ').replace("\ufeff", "").lines().toList();
    }

    private static boolean begins(byte[] bytes, int... start) {
        if (bytes.length < start.length) {
            return false;
        }
        for (int i = 0; i < start.length; i++) {
            if ((bytes[i] & 0xff) != start[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte[] unpacked(byte[] bytes) {
        if (begins(bytes, 0xfd, '7', 'z', 'X', 'Z') || begins(bytes, 'P', 'K', 3, 4)
                || begins(bytes, 0x28, 0xb5, 0x2f, 0xfd)) {
            throw new CodecException("is compressed, but not with gzip or bzip2; unpack it first", "");
        }
        if (begins(bytes, 'B', 'Z', 'h')) {
            try {
                return unpacked(() -> Bzip2.open(bytes));
            } catch (NoClassDefFoundError e) {
                throw new CodecException("is compressed with bzip2; unpack it first", "");
            }
        }
        return begins(bytes, 0x1f, 0x8b)
                ? unpacked(() -> new GZIPInputStream(new ByteArrayInputStream(bytes)))
                : bytes;
    }

    /** Apart, because the daemon's class path lacks the library. */
    private static final class Bzip2 {

        static InputStream open(byte[] bytes) throws IOException {
            return new BZip2CompressorInputStream(new ByteArrayInputStream(bytes), true);
        }
    }

    private interface Unpacking {

        InputStream open() throws IOException;
    }

    private static byte[] unpacked(Unpacking packed) {
        try (var in = packed.open()) {
            var unpacked = in.readNBytes(Limits.FILE + 1);
            if (unpacked.length > Limits.FILE) {
                throw new CodecException("the file unpacks to more than 100 MB", "");
            }
            return unpacked;
        } catch (IOException e) {
            throw new CodecException("the packed file is damaged or cut short", "");
        }
    }

    // ----- characters

    /** Whether the bytes are ASCII and need no conversion. */
    private static boolean isPlain(byte[] bytes) {
        for (byte one : bytes) {
            if (one < ' ' && one != '\n' && one != '\t') {
                return false;
            }
        }
        return true;
    }

    private static String decoded(byte[] bytes, List<Problem> problems) {
        var marked = begins(bytes, 0xff, 0xfe, 0, 0) || begins(bytes, 0, 0, 0xfe, 0xff)
                ? "UTF-32"
                : begins(bytes, 0xff, 0xfe) || begins(bytes, 0xfe, 0xff) ? "UTF-16" : unmarked(bytes);
        var text = marked.equals("UTF-8")
                ? utf8(bytes, problems)
                : new String(bytes, Charset.forName(marked));
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    /**
     * Guesses the encoding without a byte-order mark. In UTF-16 text that begins with ASCII, every other byte
     * is zero.
     */
    private static String unmarked(byte[] bytes) {
        if (bytes.length > 3 && bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0 && bytes[3] != 0) {
            return "UTF-16BE";
        }
        if (bytes.length > 3 && bytes[0] != 0 && bytes[1] == 0 && bytes[2] != 0 && bytes[3] == 0) {
            return "UTF-16LE";
        }
        var start = new String(bytes, 0, Math.min(bytes.length, 200), StandardCharsets.ISO_8859_1);
        var encoding = Xml.ENCODING.matcher(start);
        return encoding.find() && Charset.isSupported(encoding.group(1))
                && !encoding.group(1).toUpperCase(Locale.ROOT).startsWith("UTF-")
                        ? encoding.group(1)
                        : "UTF-8";
    }

    /** Decodes UTF-8. Invalid bytes are read in the Windows encoding, so that the word stays recognizable. */
    private static String utf8(byte[] bytes, List<Problem> problems) {
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(bytes.length);
        var decoder = StandardCharsets.UTF_8.newDecoder();
        int line = 1;
        int counted = 0;
        while (true) {
            var result = decoder.decode(in, out, true);
            if (!result.isError()) {
                return out.flip().toString();
            }
            for (; counted < out.position(); counted++) {
                line += out.get(counted) == '\n' ? 1 : 0;
            }
            int from = lineStart(out);
            var wrong = new byte[result.length()];
            in.get(wrong);
            var meant = new String(wrong, WINDOWS);
            boolean isComment = out.duplicate().flip().subSequence(from, out.position()).toString()
                    .matches("(?s)\\s*!.*|(?:[^\"']*\\s)?#.*");
            if (!isComment && problems.size() < MOST_PROBLEMS) {
                problems.add(new Problem("line " + line + ", column " + (out.position() - from + 1),
                        notUtf8(meant)));
            }
            out.put(meant.length() == wrong.length ? meant : "?".repeat(wrong.length));
        }
    }

    private static String notUtf8(String meant) {
        return "this is not UTF-8" + (meant.chars().allMatch(Character::isLetter)
                ? " (is '" + meant + "' meant?)"
                : "") + "; save the file as UTF-8, or convert it: iconv -f WINDOWS-1252 -t UTF-8 FILE";
    }

    private static int lineStart(CharBuffer out) {
        int from = out.position();
        while (from > 0 && out.get(from - 1) != '\n') {
            from--;
        }
        return from;
    }

    // ----- XML

    /**
     * Blanks out what precedes the root element: a line of program output, and the declaration, whose
     * encoding no longer applies. Lines and columns are preserved.
     */
    private static String element(String text, int begin) {
        var declaration = Xml.DECLARATION.matcher(text.substring(begin));
        int from = declaration.find() ? begin + declaration.end() : begin;
        int to = text.lastIndexOf('>') + 1;
        return text.substring(0, from).replaceAll("[^\n]", " ") + text.substring(from, Math.max(from, to));
    }
}
