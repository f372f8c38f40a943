package org.quorate.daemon.settings;

import java.net.URI;
import java.util.Optional;
import org.quorate.membership.HostPort;

/** Reads the key {@code notices} of quorated.conf. */
final class NoticeSetting {

    private static final String AZURE = "169.254.169.254:80";

    private NoticeSetting() {}

    /** The metadata service; empty for none. Throws {@link IllegalArgumentException} for any other text. */
    static Optional<URI> parse(String text) {
        if (text.equals("none")) {
            return Optional.empty();
        }
        var words = text.split("\\s+", 2);
        if (!words[0].equals("azure")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither 'none', 'azure' nor 'azure HOST:PORT'");
        }
        var service = URI.create("http://" + HostPort.parse(words.length == 1 ? AZURE : words[1]));
        if (service.getHost() == null) {
            throw new IllegalArgumentException("'" + text + "' names no valid host; write its IP address");
        }
        return Optional.of(service);
    }
}
