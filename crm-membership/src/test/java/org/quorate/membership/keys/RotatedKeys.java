package org.quorate.membership.keys;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.ClusterSetup;

/** The keys of n1, n2 and the arbiter arb, before and after a rotation that restricts the arbiter. */
public final class RotatedKeys {

    public static final NodeName N1 = new NodeName("n1");
    public static final NodeName N2 = new NodeName("n2");
    public static final NodeName ARBITER = new NodeName("arb");

    private final Map<NodeName, NodeKeys> opened = new TreeMap<>();
    private final Map<NodeName, HeldKeys> before = new TreeMap<>();
    private final Keyring next;

    public RotatedKeys(Path folder) throws Exception {
        var setup = new ClusterSetup(folder);
        var voters = new TreeSet<>(Set.of(N1, N2, ARBITER));
        setup.make(voters);
        for (var voter : voters) {
            opened.put(voter, NodeKeys.open(setup.security(voter), new HeldKeys.Bearer(voter,
                    voter.equals(ARBITER) ? HeldKeys.Part.ARBITER : HeldKeys.Part.NODE), "",
                    setup.dataFolder(voter)));
            before.put(voter, of(voter).held());
        }
        next = rotatedBy(before(N1), ARBITER);
    }

    /** The keyring that a holder of these keys can make. */
    public Keyring rotatedBy(HeldKeys keys, NodeName restricting) throws Exception {
        return rotatedBy(keys, restricting, Instant.now());
    }

    Keyring rotatedBy(HeldKeys keys, NodeName restricting, Instant now) throws Exception {
        var applicants = new TreeMap<NodeName, Rotation.Applicant>();
        opened.forEach((voter, own) -> applicants.put(voter, new Rotation.Applicant(
                own.credentials().chain().getFirst(), own.credentials().chain().getFirst().getPublicKey())));
        var voters = new TreeSet<>(opened.keySet());
        return new Rotation(voters, voters, new TreeSet<>(Set.of(restricting)), new TreeSet<>()).next(keys,
                applicants, now);
    }

    public NodeKeys of(NodeName voter) {
        return Objects.requireNonNull(opened.get(voter));
    }

    public HeldKeys before(NodeName voter) {
        return Objects.requireNonNull(before.get(voter));
    }

    public HeldKeys after(NodeName voter) {
        return before(voter).under(next).orElseThrow();
    }

    public Keyring next() {
        return next;
    }

    /** The keyring once every voter has confirmed it. */
    public Keyring taken() {
        return next.takenBy(N1, 1).takenBy(N2, 1).takenBy(ARBITER, 1);
    }
}
