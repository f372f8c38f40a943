package quorate.build;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.eclipse.jdt.core.ToolFactory;
import org.eclipse.jdt.core.formatter.CodeFormatter;
import org.eclipse.jface.text.BadLocationException;
import org.eclipse.jface.text.Document;

/** Formats sources as Spotless does. */
final class Format {

    private final CodeFormatter formatter;

    private Format(String settings) throws IOException {
        var options = new Properties();
        options.load(new StringReader(settings));
        var named = new TreeMap<String, String>();
        options.forEach((name, value) -> named.put(name.toString(), value.toString()));
        this.formatter = ToolFactory.createCodeFormatter(Map.copyOf(named), ToolFactory.M_FORMAT_EXISTING);
    }

    /** Formats the files that are not known to be formatted. Returns those that changed. */
    static List<Path> files(Path root, List<Path> files) throws IOException {
        var settings = Files.readString(root.resolve("config/eclipse-format.properties"));
        var known = CheckedDigests.read(root.resolve("target/tested/formatted"), Digest.of(settings));
        var written = new ArrayList<Path>();
        Format format = null;
        for (var file : files) {
            var text = Files.readString(file);
            if (known.has(text)) {
                continue;
            }
            format = format == null ? new Format(settings) : format;
            var formatted = format.format(text);
            known.add(formatted);
            if (!formatted.equals(text)) {
                Files.writeString(file, formatted);
                written.add(file);
            }
        }
        if (format != null) {
            known.write();
        }
        return written;
    }

    /** The formatted text. Invalid Java stays unchanged, because the compiler reports it better. */
    private String format(String text) {
        var edit = formatter.format(CodeFormatter.K_COMPILATION_UNIT | CodeFormatter.F_INCLUDE_COMMENTS, text,
                0,
                text.length(), 0, "\n");
        if (edit == null) {
            return text;
        }
        var document = new Document(text);
        try {
            edit.apply(document);
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        }
        return document.get().replaceAll("(?m)[ \t]+$", "").stripTrailing() + "\n";
    }
}
