package org.quorate.api.callers;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.quorate.access.Acls;
import org.quorate.access.Rights;
import org.quorate.api.control.AgentXml;
import org.quorate.state.Access;
import org.quorate.state.ClusterState;

/**
 * Makes the tokens of the TLS port, and finds their holders. A token is a secret, a dot, and the pin of a CA.
 */
public final class Tokens {

    /** Begins the name of a token's holder. */
    static final String USER = "token:";
    private static final int BYTES = 16;

    private Tokens() {}

    public static String make(Access.Authority authority) {
        var secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return "qt_" + HexFormat.of().formatHex(secret) + "."
                + pin(Base64.getMimeDecoder()
                        .decode(authority.certificate().replaceAll("-----[A-Z ]+-----", "")));
    }

    /** The first half of the SHA-256, in hexadecimal. A token names its cluster's CA by that. */
    public static String pin(byte[] bytes) {
        return digest(bytes).substring(0, 2 * BYTES);
    }

    public static String digest(String token) {
        return digest(token.getBytes(StandardCharsets.UTF_8));
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** An {@code acl_target} with the token's name narrows its right. */
    public static Optional<Caller> holder(ClusterState state, String token, Instant now) {
        var digest = digest(token);
        return state.cib().access().tokens().entrySet().stream()
                .filter(each -> each.getValue().digest().equals(digest) && !each.getValue().hasExpired(now))
                .findFirst().map(found -> {
                    var own = Rights.of(found.getValue().right());
                    return new Caller(USER + found.getKey(), Acls.areEnforced(state)
                            ? new Acls(state.configuration(), AgentXml::selected).of(found.getKey(), Set.of())
                                    .map(own::within).orElse(own)
                            : own);
                });
    }
}
