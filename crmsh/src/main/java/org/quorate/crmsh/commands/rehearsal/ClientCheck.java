package org.quorate.crmsh.commands.rehearsal;

import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.quorate.crmsh.commands.session.Refusal;

/**
 * Asks the service again and again, as its clients do, and notes when it has answered. Attempts overlap, so
 * that one which hangs hides no recovery. Thread-safe.
 */
final class ClientCheck implements AutoCloseable {

    private static final int ATTEMPT_MS = 1000;
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(5);
    /** From its second byte: the rest of a short length, packet 0, and protocol 10. */
    private static final byte[] MYSQL_GREETING = {0, 0, 0, 10};

    private final Attempt attempt;
    private final Duration period;
    private final Semaphore slots;
    /** Times of {@link System#nanoTime}. */
    private final NavigableSet<Long> answers = new ConcurrentSkipListSet<>();
    private volatile boolean closed;

    @FunctionalInterface
    private interface Attempt {

        boolean succeeds() throws IOException, InterruptedException;
    }

    private ClientCheck(Attempt attempt, Duration period, int atOnce) {
        this.attempt = attempt;
        this.period = period;
        slots = new Semaphore(atOnce);
        Thread.ofPlatform().name("check").daemon().start(this::ask);
    }

    /** Begins with a URL of http, https or tcp, or else with a shell command. */
    static ClientCheck start(String check) {
        if (!check.matches("[a-z]+://\\S*")) {
            return new ClientCheck(() -> runs(check), Duration.ofMillis(50), 8);
        }
        try {
            var uri = new URI(check);
            if (uri.getHost() != null && List.of("http", "https").contains(uri.getScheme())) {
                return new ClientCheck(() -> fetches(uri), Duration.ofMillis(10), 200);
            }
            if (uri.getHost() != null && uri.getScheme().equals("tcp") && uri.getPort() > 0
                    && uri.getPort() <= 0xffff) {
                refuseMysql(uri);
                return new ClientCheck(() -> connects(uri), Duration.ofMillis(10), 200);
            }
        } catch (URISyntaxException e) {
            // It is refused below.
        }
        throw Refusal.usage(
                "drill: '" + check + "' is not http://HOST/PATH, https://HOST/PATH or tcp://HOST:PORT");
    }

    private static boolean fetches(URI uri) throws IOException {
        var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setConnectTimeout(ATTEMPT_MS);
            connection.setReadTimeout(ATTEMPT_MS);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("Connection", "close");
            return connection.getResponseCode() >= HttpURLConnection.HTTP_OK
                    && connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
        } finally {
            connection.disconnect();
        }
    }

    private static boolean connects(URI uri) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), ATTEMPT_MS);
            return true;
        }
    }

    /** After {@code max_connect_errors} connections without a login, it locks the client's host out. */
    private static void refuseMysql(URI uri) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), ATTEMPT_MS);
            socket.setSoTimeout(ATTEMPT_MS);
            var in = socket.getInputStream();
            in.skipNBytes(1);
            if (Arrays.equals(in.readNBytes(MYSQL_GREETING.length), MYSQL_GREETING)) {
                throw Refusal
                        .because("that is MySQL, which would block this host after 100 connections without "
                                + "a login; use: --check 'mysqladmin -h " + uri.getHost() + " -P "
                                + uri.getPort() + " ping'");
            }
        } catch (IOException e) {
            // Most servers wait for the client to speak first.
        }
    }

    private static boolean runs(String command) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-c", command).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        if (process.waitFor(COMMAND_LIMIT)) {
            return process.exitValue() == 0;
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return false;
    }

    private void ask() {
        while (!closed) {
            if (slots.tryAcquire()) {
                Thread.startVirtualThread(this::askOnce);
            }
            LockSupport.parkNanos(period.toNanos());
        }
    }

    private void askOnce() {
        try {
            if (attempt.succeeds()) {
                answers.add(System.nanoTime());
            }
        } catch (IOException e) {
            // That is no answer.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            slots.release();
        }
    }

    /** How many answers have come since that time. */
    int answersSince(long time) {
        return answers.tailSet(time).size();
    }

    /** The times of the answers, from the last one before {@code since}. */
    List<Long> answers(long since) {
        return List.copyOf(answers.tailSet(Objects.requireNonNullElse(answers.floor(since), since)));
    }

    @Override
    public void close() {
        closed = true;
    }
}
