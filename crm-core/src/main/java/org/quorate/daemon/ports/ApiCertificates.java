package org.quorate.daemon.ports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.quorate.agent.Vault;
import org.quorate.api.TlsServer;
import org.quorate.api.control.ClusterControl;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.Pem;
import org.quorate.model.options.PortOptions;
import org.quorate.state.Access;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's certificate for the API. It comes from the CA that the tokens pin, and is kept in the data
 * folder, so that a browser's exception for it lasts. Until there is a token it is made by a CA of its own.
 * If the operator has put the company's certificate beside the settings, clients without a pin get that.
 */
public final class ApiCertificates implements TlsServer.Identity {

    private static final Logger LOG = LoggerFactory.getLogger(ApiCertificates.class);

    private final ClusterControl control;
    private final Places places;
    private final List<String> hosts;
    /** What was last made, and from what; guarded by this. */
    private Optional<Map.Entry<Sources, SSLSocketFactory>> made = Optional.empty();

    /**
     * The two files.
     *
     * @param kept where the cluster's certificate is kept
     * @param company the operator's key and certificates, if it exists
     */
    public record Places(Path kept, Path company) {}

    /** @param companyWritten the time of that file in milliseconds; 0 if there is none */
    private record Sources(Optional<Access.Authority> authority, List<String> hosts, long companyWritten) {}

    /** @param hosts the names and addresses of this node */
    ApiCertificates(ClusterControl control, Places places, List<String> hosts) {
        this.control = control;
        this.places = places;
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
        var cib = control.state().cib();
        var wanted = new Sources(cib.access().authority(),
                Stream.concat(hosts.stream(), PortOptions.names(cib.current()).stream()).distinct().toList(),
                places.company().toFile().lastModified());
        if (made.filter(known -> known.getKey().equals(wanted)).isEmpty()) {
            try {
                made = Optional.of(Map.entry(wanted, factory(ServerKey.of(pem(wanted)))));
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
    private String pem(Sources sources) throws GeneralSecurityException {
        var agreed = sources.authority();
        var file = places.kept();
        var key = agreed.flatMap(authority -> control.vault().open(authority.sealedKey()));
        var authority = key.isPresent()
                ? CertificateAuthority.of(agreed.orElseThrow().certificate(), key.get())
                : CertificateAuthority.ofApi();
        var ending = authority.own() + "for " + String.join(" ", sources.hosts()) + "\n";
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
                + authority.certifyServer(sources.hosts(), keys.getPublic(), Instant.now()) + ending;
        try {
            DurableFile.replaceSecret(file, pem);
        } catch (IOException e) {
            LOG.warn("the certificate of the API is not kept: {}", e.getMessage());
        }
        return pem;
    }

    private SSLSocketFactory factory(ServerKey own) throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[]{new ServerKeys(own, company().orElse(own))}, null, null);
        return context.getSocketFactory();
    }

    /** A faulty file must not close the API, which the operator may need to mend it. */
    private Optional<ServerKey> company() {
        if (!Files.exists(places.company())) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(places.company())) {
            return Optional.of(ServerKey.of(SavedFile.read(in).text()));
        } catch (IOException | GeneralSecurityException | CodecException | IllegalArgumentException e) {
            LOG.warn("{} is not used, so the API shows the cluster's own certificate: {}", places.company(),
                    e.getMessage());
            return Optional.empty();
        }
    }
}
