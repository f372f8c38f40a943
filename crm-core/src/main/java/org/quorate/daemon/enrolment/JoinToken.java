package org.quorate.daemon.enrolment;

import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Optional;
import org.quorate.api.callers.Tokens;
import org.quorate.api.control.Invitations;

/**
 * What a new machine needs to join.
 *
 * @param secret proves the machine to the cluster
 * @param pin the digest of the CA's certificate; proves the cluster to the machine
 */
record JoinToken(String secret, String pin) {

    private static final int BYTES = 16;

    static JoinToken make(X509Certificate authority) throws CertificateException {
        var secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return of(HexFormat.of().formatHex(secret), authority);
    }

    static JoinToken of(String secret, X509Certificate authority) throws CertificateException {
        return new JoinToken(secret, Tokens.pin(authority.getEncoded()));
    }

    static Optional<JoinToken> parse(String text) {
        return Optional.of(text).filter(whole -> whole.matches("[0-9a-f]{32}\\.[0-9a-f]{32}"))
                .map(whole -> new JoinToken(whole.substring(0, 2 * BYTES), whole.substring(2 * BYTES + 1)));
    }

    /**
     * What the inviting node keeps. The role is part of it, so an earlier release, which would admit any
     * role, does not know an arbiter's token.
     */
    String digest(Invitations.Role role) {
        return TokenBook.digest(switch (role) {
            case ANY -> text();
            case ARBITER -> "arbiter " + text();
        });
    }

    String text() {
        return secret + "." + pin;
    }
}
