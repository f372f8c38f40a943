package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A required command or absolute path, and the Debian package that provides it. */
public record Installed(String file, String debianPackage) {

    private static final Duration LIMIT = Duration.ofMinutes(30);

    /**
     * Installs what is missing, as {@code ./verify} does, and says so on stdout. Without root or apt it
     * throws an exception that names the packages.
     *
     * @param who what needs them, as the subject of a sentence
     */
    public static void provide(String who, List<Installed> wanted) throws IOException {
        var words = new ArrayList<>(
                List.of("sh", "-c", BundledScript.of(Lab.class, "packages.sh"), "packages.sh", who));
        wanted.forEach(each -> words.add(each.file() + ":" + each.debianPackage()));
        // It keeps the user's environment, because apt may need a proxy.
        var process = new ProcessBuilder(words).redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
        if (!Commands.await(process, LIMIT)) {
            throw new IOException("apt-get has not ended after " + LIMIT.toMinutes() + " minutes");
        }
        if (process.exitValue() != 0) {
            throw new IOException(
                    new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
    }
}
