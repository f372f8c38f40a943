package org.quorate.membership.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificate that each peer showed last, one file each. Thread-safe. */
final class SeenCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(SeenCertificates.class);

    private final Path folder;
    private final Map<NodeName, X509Certificate> known = new ConcurrentHashMap<>();

    SeenCertificates(Path folder) {
        this.folder = folder;
    }

    void note(X509Certificate certificate) {
        var name = CertificateAuthority.nameOf(certificate);
        if (NodeName.isValid(name) && !of(new NodeName(name)).equals(Optional.of(certificate))) {
            known.put(new NodeName(name), certificate);
            try {
                Files.createDirectories(folder);
                Files.writeString(file(new NodeName(name)), Pem.text(certificate));
            } catch (IOException | CertificateException e) {
                LOG.warn("the certificate of {} is not kept: {}", name, e.toString());
            }
        }
    }

    /** A file that cannot be read counts as none. The next handshake writes it again. */
    Optional<X509Certificate> of(NodeName voter) {
        try {
            if (!known.containsKey(voter)) {
                known.putIfAbsent(voter, Pem.certificate(Files.readString(file(voter))));
            }
            return Optional.ofNullable(known.get(voter));
        } catch (IOException | CertificateException e) {
            return Optional.empty();
        }
    }

    private Path file(NodeName voter) {
        return folder.resolve(voter + ".pem");
    }
}
