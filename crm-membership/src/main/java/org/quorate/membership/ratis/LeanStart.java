package org.quorate.membership.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JmxRegister;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.MemoizedSupplier;

/** Starts a Ratis server without three costs that it has no setting for. See docs/design/log.md. */
final class LeanStart {

    /** Ratis' updater polls ten times a second, because it can miss a signal. */
    private static final Duration UPDATER_POLL = Duration.ofSeconds(10);

    private LeanStart() {}

    /** Closes the server if the start fails. Otherwise its threads would keep the process alive. */
    static void startOrClose(RaftServer server, RaftServer.Division division, Runnable beforeClose)
            throws IOException {
        try {
            startWithoutJmx(server, division);
            ((JvmPauseMonitor) read(server, "pauseMonitor")).stop();
            keepSignals(((MemoizedSupplier<?>) read(read(division, "state"), "stateMachineUpdater")).get());
        } catch (IOException | RuntimeException e) {
            beforeClose.run();
            server.close();
            throw e;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis lacks a field", e);
        }
    }

    /** Ratis does not register a bean that has a name already. */
    private static void startWithoutJmx(RaftServer server, RaftServer.Division division)
            throws IOException, ReflectiveOperationException {
        var bean = read(division, "jmxAdapter");
        var name = field(JmxRegister.class, "registeredName");
        name.set(bean, ObjectName.WILDCARD);
        try {
            server.start();
        } finally {
            name.set(bean, null);
        }
    }

    /** A signal may still go to the old object, so the new one begins as given. */
    private static void keepSignals(Object updater) throws ReflectiveOperationException {
        var kept = new KeptSignal(updater) {

            @Override
            public boolean await(long time, TimeUnit unit) throws InterruptedException {
                return super.await(UPDATER_POLL.toMillis(), TimeUnit.MILLISECONDS);
            }
        };
        field(updater.getClass(), "awaitForSignal").set(updater, kept);
        kept.signal();
    }

    static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner.getClass(), name).get(owner);
    }

    static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        var field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
