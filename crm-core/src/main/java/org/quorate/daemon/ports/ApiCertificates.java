package org.quorate.daemon.ports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.quorate.agent.Vault;
import org.quorate.api.TlsServer;
import org.quorate.api.control.ClusterControl;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.Pem;
import org.quorate.state.Access;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's certificate for the API. It comes from the CA that the tokens pin, and is kept in the data
 * folder, so that a browser's exception for it lasts. Until there is a token it is made by a CA of its own.
 */
public final class ApiCertificates implements TlsServer.Identity {

    private static final Logger LOG = LoggerFactory.getLogger(ApiCertificates.class);
    private static final String FIRST_CERTIFICATE = "-----BEGIN CERTIFICATE-----";

    private final ClusterControl control;
    private final Path file;
    private final List<String> hosts;
    /** The CA's certificate, and what was made with it; guarded by this. */
    private Optional<Map.Entry<String, SSLSocketFactory>> made = Optional.empty();

    /** @param hosts the names and addresses of this node */
    public ApiCertificates(ClusterControl control, Path file, List<String> hosts) {
        this.control = control;
        this.file = file;
        this.hosts = hosts;
    }

    public static Access.Authority newAuthority(Vault vault) {
        try {
            var authority = CertificateAuthority.ofApi();
            return new Access.Authority(authority.own(), vault.seal(authority.key()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK can make keys", e);
        }
    }

    /** Tokens pin the CA, so only the operator can replace one that an earlier release has made. */
    public static List<String> advice(Optional<Access.Authority> agreed) {
        return agreed.filter(authority -> !CertificateAuthority.hasKeyIdentifier(authority.certificate()))
                .map(_ -> "strict clients, such as Python 3.13, refuse the API's CA; for a new one, revoke "
                        + "every token and grant new ones: crm access list")
                .stream().toList();
    }

    @Override
    public synchronized SSLSocketFactory current() throws IOException {
        var agreed = control.state().cib().access().authority();
        var wanted = agreed.map(Access.Authority::certificate).orElse("");
        if (made.filter(known -> known.getKey().equals(wanted)).isEmpty()) {
            try {
                made = Optional.of(Map.entry(wanted, factory(pem(agreed))));
            } catch (GeneralSecurityException e) {
                throw new IOException("the API has no certificate: " + e.getMessage(), e);
            }
        }
        return made.orElseThrow().getValue();
    }

    /**
     * The key, the certificate, and the CA's. A restricted arbiter cannot open the CA's key, so no client
     * trusts it.
     */
    private String pem(Optional<Access.Authority> agreed) throws GeneralSecurityException {
        var key = agreed.flatMap(authority -> control.vault().open(authority.sealedKey()));
        var authority = key.isPresent()
                ? CertificateAuthority.of(agreed.orElseThrow().certificate(), key.get())
                : CertificateAuthority.ofApi();
        var ending = authority.own() + "for " + String.join(" ", hosts) + "\n";
        try {
            var kept = Files.exists(file) ? Files.readString(file) : "";
            if (kept.endsWith(ending) && kept.startsWith("-----BEGIN PRIVATE")) {
                return kept;
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be read, and is made again: {}", file, e.getMessage());
        }
        var keys = Pem.newKeys();
        var pem = Pem.text(keys.getPrivate())
                + authority.certifyServer(hosts, keys.getPublic(), Instant.now()) + ending;
        try {
            DurableFile.replaceSecret(file, pem);
        } catch (IOException e) {
            LOG.warn("the certificate of the API is not kept: {}", e.getMessage());
        }
        return pem;
    }

    private static SSLSocketFactory factory(String pem) throws GeneralSecurityException, IOException {
        int first = pem.indexOf(FIRST_CERTIFICATE);
        var chain = Pem.certificates(pem.substring(first, pem.lastIndexOf("for ")));
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[]{Pem.keyManager(Pem.privateKey(pem.substring(0, first)),
                chain.toArray(X509Certificate[]::new))}, null, null);
        return context.getSocketFactory();
    }
}
