package org.quorate.membership.keys;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;

/** All keys of one voter at one time. */
public final class HeldKeys {

    /** Whether the voter runs resources. One that does never gives up checking signatures. */
    public enum Part {
        NODE, ARBITER
    }

    /** A private key with its certificate, or with its public key while it has none. PEM text. */
    record Identity(String shown, String privateKey) {

        static final Identity NONE = new Identity("", "");

        @Override
        public String toString() {
            return shown;
        }
    }

    /** The voter, as its settings have it. */
    public record Bearer(NodeName name, Part part) {}

    private final Bearer bearer;
    private final Identity own;
    /** The key that was offered for the next rotation. It stays the same until one has used it. */
    private final Identity offered;
    private final Grant grant;
    private final Keyring keyring;

    HeldKeys(Bearer bearer, Identity own, Identity offered, Grant grant, Keyring keyring) {
        this.bearer = bearer;
        this.own = own;
        this.offered = offered;
        this.grant = grant;
        this.keyring = keyring;
    }

    public NodeName self() {
        return bearer.name();
    }

    /** The newest that this voter knows. Its replica may not have come as far. */
    public Keyring keyring() {
        return keyring;
    }

    public boolean isRestricted() {
        return keyring.restricted().contains(self());
    }

    Bearer bearer() {
        return bearer;
    }

    Identity own() {
        return own;
    }

    Identity offered() {
        return offered;
    }

    Grant grant() {
        return grant;
    }

    /** The secrets that sealing keys derive from, newest first; none on a restricted arbiter. */
    public List<byte[]> sealingSecrets() {
        return isRestricted() ? List.of() : grant.secrets().stream().map(Secret::bytes).toList();
    }

    /** Starts a data node's signature for that purpose. Empty on a restricted arbiter. */
    public Optional<Mac> signing(Generation generation, String purpose) {
        return grant.of(generation).filter(Secret::isWhole).map(secret -> secret.signing(purpose));
    }

    /** This voter's certificate, and the links by which a voter that is behind can follow it. */
    String chain() {
        return own.shown() + keyring.generations().stream().skip(1).map(Generation::link).reduce("",
                (older, newer) -> newer + older);
    }

    HeldKeys offering(Identity next) {
        return new HeldKeys(bearer, own, next, grant, keyring);
    }

    /** The keys under a keyring of the log. Empty if that gives this voter none, or is not genuine. */
    public Optional<HeldKeys> under(Keyring agreed) {
        boolean isKnown = grant.of(agreed.newest()).isPresent();
        if (agreed.version() <= keyring.version() && (isKnown || isRestricted())) {
            return Optional.of(this);
        }
        if (agreed.restricted().contains(self()) && bearer.part() == Part.NODE) {
            return Optional.empty();
        }
        if (isKnown) {
            return Optional.of(new HeldKeys(bearer, own, offered, kept(grant, agreed), agreed));
        }
        return granted(agreed, offered, Identity.NONE).or(() -> granted(agreed, own, offered));
    }

    /** Anyone can encrypt a grant. Only one who knows this voter's newest secret can put that into it. */
    private Optional<HeldKeys> granted(Keyring agreed, Identity with, Identity stillOffered) {
        var certificate = agreed.newest().certificates().getOrDefault(self(), "");
        return Grant.decrypted(agreed.grants().getOrDefault(self(), ""), with.privateKey())
                .filter(given -> given.of(agreed.newest()).isPresent())
                .filter(given -> agreed.restricted().contains(self())
                        || (given.secrets().contains(grant.secrets().getFirst())
                                && given.secrets().stream().allMatch(Secret::isWhole)))
                .map(given -> new HeldKeys(bearer, new Identity(certificate, with.privateKey()), stillOffered,
                        kept(given, agreed), agreed));
    }

    /** An arbiter that became restricted keeps its old secret only while some voter is behind. */
    private Grant kept(Grant given, Keyring agreed) {
        return agreed.restricted().contains(self())
                ? new Grant(agreed.generations().reversed().stream()
                        .flatMap(each -> given.of(each).or(() -> grant.of(each)).stream()).toList(), "")
                : given;
    }

    /** The keys of a new voter, as the text of its file, but without its private key. */
    public String welcome(NodeName voter, String certificate) {
        return KeyFile.text(new HeldKeys(new Bearer(voter, Part.NODE), new Identity(certificate, ""),
                Identity.NONE, grant.seenBy(voter, keyring.generations()), keyring));
    }

    /** The newest CA. Empty in generation 0, whose CA is in the set-up's folder. */
    public Optional<CertificateAuthority> authority() throws GeneralSecurityException {
        return grant.authorityKey().isEmpty()
                ? Optional.empty()
                : Optional.of(CertificateAuthority.of(keyring.newest().authority(), grant.authorityKey()));
    }
}
