package org.quorate.membership.ratis;

import java.util.function.BooleanSupplier;
import org.apache.ratis.util.Daemon;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one replica. Ratis can start one while it closes the replica, and that thread then fails on
 * the closed log. Nothing depends on it any more, so its failure must not end the daemon and its services.
 */
final class ReplicaThreads extends ThreadGroup {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaThreads.class);

    private final BooleanSupplier isClosing;

    ReplicaThreads(String replica, BooleanSupplier isClosing) {
        super(replica);
        this.isClosing = isClosing;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (failure instanceof Exception && isRatisOwn(thread) && isClosing.getAsBoolean()) {
            LOG.info("thread {} has ended after its replica was closed: {}", thread.getName(),
                    failure.toString());
        } else {
            super.uncaughtException(thread, failure);
        }
    }

    /**
     * A thread inherits its group. So threads of ours can be in here too, and so can the next replica, if one
     * of them opens it. Ratis keeps its own in a group directly below this one.
     */
    private boolean isRatisOwn(Thread thread) {
        return thread instanceof Daemon && equals(thread.getThreadGroup().getParent());
    }
}
