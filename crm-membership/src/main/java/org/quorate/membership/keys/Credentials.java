package org.quorate.membership.keys;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;

/** A voter's certificates and private key, ready for TLS, and its judgement of other voters' certificates. */
public final class Credentials {

    private final Keyring keyring;
    private final X509Certificate authority;
    private final List<X509Certificate> chain;
    private final PrivateKey privateKey;

    Credentials(HeldKeys keys) throws GeneralSecurityException {
        keyring = keys.keyring();
        authority = Pem.certificate(keyring.newest().authority());
        chain = Pem.certificates(keys.chain());
        privateKey = Pem.privateKey(keys.own().privateKey());
    }

    public List<X509Certificate> chain() {
        return chain;
    }

    public PrivateKey privateKey() {
        return privateKey;
    }

    X509Certificate authority() {
        return authority;
    }

    /** Passes a certificate of the newest CA or of a later one, and the old one of a voter that is behind. */
    void check(List<X509Certificate> shown) throws CertificateException {
        if (shown.isEmpty()) {
            throw new CertificateException("it shows no certificate");
        }
        try {
            shown.getFirst().checkValidity();
        } catch (CertificateNotYetValidException e) {
            throw new CertificateException("it is valid from " + shown.getFirst().getNotBefore().toInstant()
                    + " on, and the clock of this machine is behind that; set it with NTP", e);
        }
        if (!leadsToTheAuthority(shown) && !isOfVoterBehind(shown.getFirst())) {
            throw new CertificateException(keyring.newest().number() == 0
                    ? "it was not issued by this cluster's CA"
                    : "it was not issued by this cluster's CA, which 'crm cluster rotate-keys' has changed");
        }
    }

    private boolean leadsToTheAuthority(List<X509Certificate> shown) {
        for (int at = 0; at < shown.size(); at++) {
            var each = shown.get(at);
            boolean mayIssue = each.getBasicConstraints() >= 0;
            if (isIssuedBy(each, authority)) {
                return at == 0 || mayIssue || mayLinkForTheSetUp(each);
            }
            if ((at > 0 && !mayIssue) || at + 1 == shown.size() || !isIssuedBy(each, shown.get(at + 1))) {
                return false;
            }
        }
        return false;
    }

    /** The key of the set-up's CA may be in a safe, so a node vouches for the CA that follows it. */
    private boolean mayLinkForTheSetUp(X509Certificate node) {
        return keyring.newest().number() == 0 && !CertificateAuthority.isRestricted(node);
    }

    private boolean isOfVoterBehind(X509Certificate certificate) throws CertificateException {
        var name = CertificateAuthority.nameOf(certificate);
        var text = Pem.text(certificate);
        return NodeName.isValid(name) && keyring.generations().stream()
                .filter(each -> each.number() >= keyring.floor(new NodeName(name)))
                .anyMatch(each -> text.equals(each.certificates().get(new NodeName(name))));
    }

    static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Whether a voter has a restricted arbiter's certificate, or is one by the keyring. */
    public boolean isRestricted(X509Certificate certificate) {
        return CertificateAuthority.isRestricted(certificate) || keyring.restricted().stream()
                .anyMatch(arbiter -> arbiter.value().equals(CertificateAuthority.nameOf(certificate)));
    }
}
