package org.quorate.membership.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.UUID;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.ClusterKey;
import org.quorate.membership.setup.Pem;
import org.quorate.membership.setup.Security;

/** Reads and checks a node's own keys at its start. A failed handshake would only close the connection. */
final class OwnFiles {

    private static final String COPY = "Copy ca.pem, node.pem and node-key.pem from this node's folder of "
            + "the cluster's set-up again";
    private static final String ENROL = "Put a copy of that file back, or let this machine join anew: "
            + "docs/operate/security.md";

    private OwnFiles() {}

    static HeldKeys read(Security.Secured files, HeldKeys.Bearer bearer) throws LogStartFailed {
        var file = KeyFile.beside(files.clusterKey());
        try {
            var keys = Files.exists(file) ? KeyFile.read(file, bearer) : ofSetUp(files, bearer);
            var _ = new Credentials(keys);
            return keys;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw wrong(files, "the node's key or certificate cannot be used (" + e.getMessage() + ")",
                    files.certificate());
        }
    }

    private static HeldKeys ofSetUp(Security.Secured files, HeldKeys.Bearer bearer)
            throws LogStartFailed, IOException, GeneralSecurityException {
        return atSetUp(bearer, ClusterKey.read(files, ""), Files.readString(files.authority()),
                new HeldKeys.Identity(Pem.text(Pem.certificate(Files.readString(files.certificate()))),
                        Files.readString(files.privateKey())));
    }

    static HeldKeys atSetUp(HeldKeys.Bearer bearer, byte[] key, String authority, HeldKeys.Identity own) {
        var secret = Secret.of(0, key);
        return new HeldKeys(bearer, own, HeldKeys.Identity.NONE, new Grant(List.of(secret), ""),
                Keyring.atSetUp(authority, secret));
    }

    static void check(Security.Secured files, Credentials credentials, UUID cluster, NodeName self)
            throws LogStartFailed {
        var own = credentials.chain().getFirst();
        var issuer = CertificateAuthority.nameOf(credentials.authority());
        if (!issuer.equals("quorate " + cluster)) {
            throw wrong(files, "the CA belongs to another cluster (" + issuer + ", not "
                    + "quorate " + cluster + ")",
                    files.authority());
        }
        if (!Credentials.isIssuedBy(own, credentials.authority())) {
            throw wrong(files, "the certificate was not issued by this cluster's CA", files.certificate());
        }
        if (!CertificateAuthority.nameOf(own).equals(self.value())) {
            throw wrong(files, "the certificate belongs to node " + CertificateAuthority.nameOf(own)
                    + ", not to " + self, files.certificate());
        }
        try {
            own.checkValidity();
            if (!Pem.proves(Pem.proof(credentials.privateKey(), issuer), own.getPublicKey(), issuer)) {
                throw new GeneralSecurityException("another key");
            }
        } catch (CertificateExpiredException e) {
            throw wrong(files, "the certificate has expired (" + own.getNotAfter().toInstant() + ")",
                    files.certificate());
        } catch (CertificateNotYetValidException e) {
            throw wrong(files, "the certificate is valid from " + own.getNotBefore().toInstant()
                    + " on, and the clock of this machine is behind that", files.certificate());
        } catch (GeneralSecurityException e) {
            throw wrong(files, "the private key does not belong to the certificate", files.privateKey());
        }
    }

    private static LogStartFailed wrong(Security.Secured files, String what, Path atSetUp) {
        var file = KeyFile.beside(files.clusterKey());
        return Files.exists(file)
                ? new LogStartFailed(what, file.toString(), ENROL)
                : new LogStartFailed(what, atSetUp.toString(), COPY);
    }
}
