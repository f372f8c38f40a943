package org.quorate.membership.ratis;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes one thread. Ratis' own signal is lost if it comes between that thread's last look for work and its
 * wait. This one then ends the next wait at once.
 */
class KeptSignal extends AwaitForSignal {

    private final BlockingQueue<Boolean> pending = new ArrayBlockingQueue<>(1);

    KeptSignal(Object name) {
        super(name);
    }

    @Override
    public void await() throws InterruptedException {
        pending.take();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return pending.poll(time, unit) != null;
    }

    @Override
    public void signal() {
        pending.offer(true);
    }
}
