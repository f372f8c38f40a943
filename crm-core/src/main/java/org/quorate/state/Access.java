package org.quorate.state;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.text.Suggestion;

/**
 * Who may call the API, besides root (docs/design/access.md).
 *
 * @param isAclConfirmed whether {@code enable-acl=true} is enforced. Earlier releases only stored it
 * @param tokens by name
 * @param authority the CA of the TLS ports. It lasts as long as there is a token
 */
public record Access(boolean isAclConfirmed, SortedMap<String, Token> tokens, Optional<Authority> authority) {

    public static final Access NONE = new Access(false, new TreeMap<>(), Optional.empty());
    public static final int MOST_TOKENS = 200;

    public Access {
        tokens = Frozen.of(tokens);
    }

    /** What a caller may do. Each includes those before it. */
    public enum Right {

        NONE, READ, OPERATE, ADMIN;

        public boolean includes(Right other) {
            return compareTo(other) >= 0;
        }
    }

    /**
     * A token, of which only the SHA-256 is kept.
     *
     * @param until when it expires, by the clock of the node that is asked; empty for never
     */
    public record Token(Right right, String digest, String madeBy, Instant at, Optional<Instant> until) {

        public boolean hasExpired(Instant now) {
            return until.filter(end -> !now.isBefore(end)).isPresent();
        }
    }

    /** A certificate as PEM text, and its sealed private key. */
    public record Authority(String certificate, String sealedKey) {}

    /** What an administrator asks for. */
    public sealed interface Change {}

    public record ConfirmAcl() implements Change {}

    /** Makes a token, which pins that authority. */
    public record Grant(String name, Token token, Authority authority) implements Change {}

    public record Revoke(String name) implements Change {}

    public static Applied changed(ClusterState state, Change change) {
        var now = state.cib().access();
        var tokens = new TreeMap<>(now.tokens);
        return switch (change) {
            case ConfirmAcl() -> noted(state, new Access(true, tokens, now.authority));
            case Grant(var name, var token, var authority) -> {
                if (tokens.putIfAbsent(name, token) != null) {
                    yield Applied.refused(state, "token " + name,
                            "exists; revoke it first, or take another name");
                }
                if (tokens.size() > MOST_TOKENS) {
                    yield Applied.refused(state, "token " + name,
                            "the limit is " + MOST_TOKENS + " tokens; revoke one");
                }
                yield now.authority.orElse(authority).equals(authority)
                        ? noted(state, new Access(now.isAclConfirmed, tokens, Optional.of(authority)))
                        : Applied.refused(state, "token " + name, "another change came first; try again");
            }
            case Revoke(var name) -> tokens.remove(name) == null
                    ? Applied.refused(state, "token " + name,
                            "does not exist" + Suggestion.hint(name, tokens.keySet()))
                    : noted(state, new Access(now.isAclConfirmed, tokens,
                            now.authority.filter(_ -> !tokens.isEmpty())));
        };
    }

    private static Applied noted(ClusterState state, Access changed) {
        var cib = state.cib();
        return Applied.noted(state.withCib(new VersionedConfiguration(cib.version(), cib.current(),
                cib.history(), cib.removed(), changed)));
    }
}
