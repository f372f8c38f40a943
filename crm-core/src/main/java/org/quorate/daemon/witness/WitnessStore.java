package org.quorate.daemon.witness;

import java.io.IOException;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.requests.Deadlines;
import org.quorate.membership.NodeName;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessReading;

/**
 * The disks or the object of a witness. Each call blocks for a few times {@link Deadlines#LIMIT} at most. Not
 * thread-safe.
 */
public interface WitnessStore extends AutoCloseable {

    /** Who reads and writes. */
    record Signer(String cluster, NodeName node, String boot) {}

    /** A failure is in the reading. */
    WitnessReading read(WitnessEffect.Upkeep upkeep);

    /** Writes over what the last read has found. After an exception the poison pill may land nevertheless. */
    void write(WitnessEffect.Write write) throws IOException;

    /** Throws if this cannot become the cluster's witness. It writes nothing. */
    void inspect(WitnessProbe probe) throws IOException;

    /** Makes it the cluster's witness, unless it is. */
    void prepare(WitnessProbe probe) throws IOException;

    /** Signs this node's mailbox, and throws unless writes work as the rules need. */
    void prove() throws IOException;

    /** Takes back what {@link #prepare} and {@link #prove} have changed. */
    void undo() throws IOException;

    /** Ends its processes and connections. The next call opens them again. */
    @Override
    void close();
}
