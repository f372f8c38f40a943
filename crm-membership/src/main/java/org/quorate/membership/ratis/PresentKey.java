package org.quorate.membership.ratis;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.keys.Credentials;
import org.quorate.membership.keys.NodeKeys;

/**
 * Gives TLS this voter's present key. TLS asks for the key and the chain separately, so each handshake keeps
 * its own pair by an alias.
 */
final class PresentKey extends X509ExtendedKeyManager {

    private static final String TYPE = "EC";

    private final NodeKeys keys;
    /** One for each certificate that this run has had. */
    private final Map<String, Credentials> byAlias = new ConcurrentHashMap<>();

    PresentKey(NodeKeys keys) {
        this.keys = keys;
    }

    private @Nullable String alias(String... types) {
        var present = keys.credentials();
        var alias = present.chain().getFirst().getSerialNumber().toString();
        byAlias.put(alias, present);
        return List.of(types).contains(TYPE) ? alias : null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return alias(types);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return alias(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return Stream.ofNullable(alias(type)).toArray(String[]::new);
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return getClientAliases(type, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return byAlias.getOrDefault(alias, keys.credentials()).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return byAlias.getOrDefault(alias, keys.credentials()).privateKey();
    }
}
