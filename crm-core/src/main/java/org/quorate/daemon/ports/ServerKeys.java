package org.quorate.daemon.ports;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.quorate.api.callers.PinnedAuthority;

/** Shows the cluster's certificate to a client that knows it by its token, and another to the rest. */
final class ServerKeys extends X509ExtendedKeyManager {

    private static final String PINNED = "pinned";

    private final ServerKey pinned;
    private final ServerKey general;

    ServerKeys(ServerKey pinned, ServerKey general) {
        this.pinned = pinned;
        this.general = general;
    }

    private ServerKey named(String alias) {
        return alias.equals(PINNED) ? pinned : general;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        var alias = socket instanceof SSLSocket secure
                && PinnedAuthority.PROTOCOL.equals(secure.getHandshakeApplicationProtocol())
                        ? PINNED
                        : "general";
        return named(alias).key().getAlgorithm().equals(keyType) ? alias : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyType, Principal[] issuers, Socket socket) {
        return null;
    }
}
