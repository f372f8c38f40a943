package org.quorate.crmsh.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A client that opens a connection and sends an HTTP GET every 10 ms. Requests are independent and time out
 * after 1 s. Timestamps are comparable with {@link System#nanoTime()}, because all namespaces share
 * CLOCK_MONOTONIC. It keeps one hour of answers. Thread-safe.
 */
public final class Poller implements AutoCloseable {

    /** The number of requests in one hour. */
    private static final int KEPT = 360_000;
    private static final int INTERVAL_MS = 10;
    private static final int LIMIT_MS = 1000;

    /** A request's result: the first line of the body, or the error. */
    public record Answer(long nanos, boolean ok, String text) {}

    /** A period without a good answer, bounded by two good answers. */
    public record Outage(Answer before, Answer after) {

        public Duration duration() {
            return Duration.ofNanos(after.nanos() - before.nanos());
        }
    }

    private final Process process;
    private final List<Answer> answers = new ArrayList<>();
    private int good;

    private Poller(Process process) {
        this.process = process;
    }

    static List<String> command(String address, int port) {
        return command(address, port, Duration.ofMillis(LIMIT_MS));
    }

    /** A client for {@link Lab#poll(List)} that waits that long for each answer. */
    public static List<String> command(String address, int port, Duration patience) {
        return List.of("perl", "-e", BundledScript.of(Lab.class, "poller.pl"), "--", address,
                Integer.toString(port),
                Integer.toString(INTERVAL_MS), Long.toString(patience.toMillis()));
    }

    /**
     * A client for {@link Lab#poll(List)} that speaks another protocol than HTTP.
     *
     * @param good a Perl pattern that matches a good answer; its first group is the answer's text
     */
    public static List<String> command(String address, int port, byte[] request, String good) {
        var words = new ArrayList<>(command(address, port));
        words.addAll(List.of(HexFormat.of().formatHex(request), good));
        return words;
    }

    static Poller start(Process process) {
        var poller = new Poller(process);
        Thread.ofPlatform().name("poller").daemon().start(poller::read);
        return poller;
    }

    /** The result of the most recently completed request. */
    public synchronized Optional<Answer> last() {
        return answers.isEmpty() ? Optional.empty() : Optional.of(answers.getLast());
    }

    /** The first good answer at or after an instant. */
    public synchronized Optional<Answer> firstGoodSince(long nanos) {
        return answers.stream().filter(answer -> answer.ok() && answer.nanos() >= nanos).findFirst();
    }

    /** The first good answer since an instant that is not from that node. */
    public synchronized Optional<Answer> firstFromAnother(LabNode node, long since) {
        return answers.stream().filter(
                answer -> answer.ok() && answer.nanos() >= since && !answer.text().equals(node.name()))
                .findFirst();
    }

    /** The total number of good answers, including those no longer kept. */
    public synchronized int good() {
        return good;
    }

    /** The answers that ended at or after an instant. */
    public synchronized List<Answer> since(long nanos) {
        return answers.stream().filter(answer -> answer.nanos() >= nanos).toList();
    }

    /**
     * The longest gap between consecutive good answers that ends at or after the instant. Empty until there
     * are two good answers.
     */
    public synchronized Optional<Outage> longestOutageSince(long nanos) {
        Optional<Outage> longest = Optional.empty();
        Answer before = null;
        for (var answer : answers) {
            if (!answer.ok()) {
                continue;
            }
            if (before != null && answer.nanos() >= nanos) {
                var outage = new Outage(before, answer);
                if (longest.isEmpty() || outage.duration().compareTo(longest.get().duration()) > 0) {
                    longest = Optional.of(outage);
                }
            }
            before = answer;
        }
        return longest;
    }

    /** Stops polling. The answers stay readable. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read() {
        try (var lines = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                keep(parse(line));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void keep(Answer answer) {
        if (answers.size() >= KEPT) {
            answers.subList(0, KEPT / 2).clear();
        }
        answers.add(answer);
        good += answer.ok() ? 1 : 0;
    }

    /** Parses a line such as {@code 123456789 ok n1}: microseconds, verdict, text. */
    static Answer parse(String line) {
        var fields = line.split(" ", 3);
        return new Answer(Long.parseLong(fields[0]) * 1000, fields[1].equals("ok"),
                fields.length > 2 ? fields[2] : "");
    }
}
