package org.quorate.crmsh.client;

import org.quorate.membership.HostPort;

/** The TLS port of a daemon, and the token for it. */
public record Remote(HostPort address, String token) {

    private static final int USUAL_PORT = 7484;

    /** Throws IllegalArgumentException with a message for the user. */
    public static Remote of(String host, String written) {
        // A byte order mark comes with a file.
        var token = written.replace("\uFEFF", "");
        if (!token.strip().matches("qt_[0-9a-f]{32}\\.[0-9a-f]{32}")) {
            throw new IllegalArgumentException(
                    "--host needs a token in QUORATE_TOKEN" + (token.isBlank()
                            ? ""
                            : ", and this text is not a token: a token has qt_, 32 hexadecimal digits, "
                                    + "a dot and 32 more")
                            + "; make one on a node: crm access grant NAME read");
        }
        return new Remote(host.matches("(\\[.*]|[^:]*):\\d+")
                ? HostPort.parse(host)
                : new HostPort(host.replaceAll("[\\[\\]]", ""), USUAL_PORT), token.strip());
    }

    /** The token stays out of messages. */
    @Override
    public String toString() {
        return address.toString();
    }
}
