package org.quorate.crmsh.commands.session;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;

/** Reads the files that commands name. */
public final class NamedFiles {

    private NamedFiles() {}

    /** The text of a file that a command names, or of standard input for {@code -}. */
    public static String read(String file) {
        return readFile(file).text();
    }

    /** Like {@link #read}, but also returns the file's format. */
    public static SavedFile readFile(String file) {
        try (var in = file.equals("-") ? null : java.nio.file.Files.newInputStream(Path.of(file))) {
            var saved = SavedFile.read(in == null ? System.in : in);
            if (!saved.problems().isEmpty()) {
                throw Refusal.of(saved.problems());
            }
            return saved;
        } catch (CodecException e) {
            throw Refusal.because(file + ": " + e.what());
        } catch (IOException | java.nio.file.InvalidPathException e) {
            throw Refusal.because(file + ": cannot be read ("
                    + (e instanceof java.nio.file.NoSuchFileException ? "no such file" : e.getMessage())
                    + ")");
        }
    }
}
