package org.quorate.membership.heartbeat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers how far the other replicas have applied the log, and checks what they remember of this one. A
 * node that was restored from its set-up folder or a backup cannot see that it lost entries. The other nodes
 * can, because they heard its applied index.
 *
 * <p>Applied entries are committed and on that voter's disk, so there is no false alarm if the disk keeps
 * acknowledged writes. The file {@code replicas} beside the log is written within a second, outside the
 * heartbeat thread and without fsync. It may be behind, but never ahead.
 */
public final class ReplicaProgress {

    static final String FILE = "replicas";

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaProgress.class);
    private static final long WRITE_EVERY = 1_000_000_000L;
    private static final long LONGEST = 1 << 16;
    private static final Pattern LINE = Pattern.compile("(\\S{1,64}) (\\d{1,9}) (\\d{1,18})");

    private static final String STALE = "stale: ";

    private final Path file;
    private final int number;
    private final Map<NodeName, Replica> others = new ConcurrentHashMap<>();
    private final Map<NodeName, Incarnation> incarnations = new ConcurrentHashMap<>();
    private final Set<NodeName> confirmedBy = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile long lastIndex;
    private volatile boolean changed;
    private volatile Optional<String> staleReason = Optional.empty();
    /** The evidence that an earlier daemon has saved. */
    private Optional<String> savedReason = Optional.empty();
    private boolean isReported;
    private long writeAt = Long.MIN_VALUE;

    private record Replica(int number, long applied) {}

    private ReplicaProgress(Path file, int number, long lastIndex) {
        this.file = file;
        this.number = number;
        this.lastIndex = lastIndex;
    }

    /**
     * Loads the progress that an earlier daemon saved.
     *
     * @param number the number of this node's replica
     * @param lastIndex the index of the last entry of its log on disk
     */
    public static ReplicaProgress open(Path dataFolder, int number, long lastIndex) {
        var progress = new ReplicaProgress(dataFolder.resolve(FILE), number, lastIndex);
        progress.read();
        return progress;
    }

    private void read() {
        try {
            if (Files.size(file) > LONGEST) {
                throw new IOException("it is too long");
            }
            for (var line : Files.readAllLines(file, StandardCharsets.US_ASCII)) {
                if (line.startsWith(STALE)) {
                    savedReason = Optional.of(line.substring(STALE.length()));
                }
                var words = LINE.matcher(line);
                if (words.matches() && NodeName.isValid(words.group(1))) {
                    others.put(new NodeName(words.group(1)), new Replica(Integer.parseInt(words.group(2)),
                            Long.parseLong(words.group(3))));
                }
            }
        } catch (NoSuchFileException e) {
            LOG.debug("no applied indexes of other replicas are saved yet");
        } catch (IOException e) {
            LOG.warn("cannot read the applied indexes of other replicas: file={} why=\"{}\"", file,
                    e.getMessage());
        }
    }

    /** The trailer for an outgoing message. */
    ReplicaTrailer trailerFor(Message message, NodeName to) {
        if (message instanceof Message.Renew renew) {
            lastIndex = Math.max(lastIndex, renew.appliedIndex());
        }
        var known = others.get(to);
        return known == null
                ? new ReplicaTrailer(number, 0, -1)
                : new ReplicaTrailer(number, known.number(), known.applied());
    }

    /**
     * Processes the trailer of a received message.
     *
     * @return the evidence that this node's replica is stale, only the first time that there is any
     */
    Optional<String> heard(NodeName from, Message message, ReplicaTrailer trailer) {
        if (message instanceof Message.Renew renew && trailer.number() > 0) {
            remember(from, new Replica(trailer.number(), renew.appliedIndex()));
            incarnations.put(from, renew.incarnation());
        }
        if (trailer.yourNumber() > number) {
            markStale("node " + from + " remembers voter " + trailer.yourNumber()
                    + " of this node, and this is the folder of voter " + number);
        }
        if (trailer.yourNumber() == number && trailer.yourIndex() > lastIndex) {
            markStale("node " + from + " remembers that this node had entries up to "
                    + trailer.yourIndex()
                    + " of the log, and "
                    + (lastIndex < 0 ? "it has none" : "it has none after " + lastIndex));
        }
        if (message instanceof Message.Answer) {
            confirmedBy.add(from);
        }
        var news = staleReason.filter(_ -> !isReported);
        isReported |= news.isPresent();
        return news;
    }

    /** Keeps the first evidence, and saves it. */
    void markStale(String why) {
        if (staleReason.isEmpty()) {
            staleReason = Optional.of(why);
            changed = true;
        }
    }

    /** Takes up the evidence of an earlier daemon. A sole voter would otherwise act when it hears nobody. */
    public void recallEvidence() {
        savedReason.ifPresent(this::markStale);
    }

    private void remember(NodeName node, Replica now) {
        if (now.applied() <= 0) {
            // A state that has applied nothing also reports 0.
            return;
        }
        var before = others.get(node);
        if (before == null || before.number() < now.number()
                || (before.number() == now.number() && before.applied() < now.applied())) {
            others.put(node, now);
            changed = true;
        }
    }

    /** The evidence that this node's replica is stale, if any. */
    public Optional<String> staleReason() {
        return staleReason;
    }

    /** The nodes that have answered and remember no entry that this node lacks. */
    Set<NodeName> confirmedBy() {
        return staleReason.isPresent() ? Set.of() : confirmedBy;
    }

    /** The highest applied index that a node's replica has reported, or -1. */
    long of(NodeName node, int itsNumber) {
        var known = others.get(node);
        return known == null || known.number() != itsNumber ? -1 : known.applied();
    }

    /** A new map with the index that the newest replica of each other node has reported. */
    Map<NodeName, Long> applied() {
        var applied = new HashMap<NodeName, Long>();
        others.forEach((node, replica) -> applied.put(node, replica.applied()));
        return applied;
    }

    /** The incarnation of each node's last request for a lease. It is not saved. */
    Map<NodeName, Incarnation> incarnations() {
        return Map.copyOf(incarnations);
    }

    /** Whether the node's newest replica has reported that it applied this entry. */
    boolean hasApplied(NodeName node, long index) {
        var known = others.get(node);
        return known != null && known.applied() >= index;
    }

    /** Saves changes on another thread. */
    void saveIfDue(long now) {
        if (changed && now >= writeAt && writing.compareAndSet(false, true)) {
            writeAt = now + WRITE_EVERY;
            Thread.ofVirtual().name("replicas").start(() -> {
                write();
                writing.set(false);
            });
        }
    }

    synchronized void write() {
        if (!changed) {
            return;
        }
        changed = false;
        var text = new StringBuilder();
        new TreeMap<>(others)
                .forEach((node, replica) -> text.append(node).append(' ').append(replica.number())
                        .append(' ').append(replica.applied()).append('\n'));
        staleReason.ifPresent(why -> text.append(STALE).append(why).append('\n'));
        var successor = file.resolveSibling(FILE + ".new");
        try {
            Files.writeString(successor, text, StandardCharsets.US_ASCII);
            Files.move(successor, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("cannot save the applied indexes of other replicas: file={} why=\"{}\"", file,
                    e.getMessage());
        }
    }
}
