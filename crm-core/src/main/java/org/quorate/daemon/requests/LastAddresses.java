package org.quorate.daemon.requests;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The JVM's resolver. A name that has resolved once keeps its addresses until a lookup brings others.
 *
 * <p>A name server can die with the node that is to be replaced. The system's resolver then waits 5 s in
 * each lookup before it asks the next one, which is all the time that a witness allows between two reads. The
 * HTTP client takes no resolver of its own, and the log's connections need the same. Thread-safe.
 */
public final class LastAddresses implements InetAddressResolver {

    /** A healthy name server answers within this time, so a changed address is used at once. */
    private static final Duration PATIENCE = Duration.ofMillis(200);
    /** Beyond this, the name that was asked for longest ago is forgotten. */
    private static final int MOST_NAMES = 1024;

    private final InetAddressResolver system;
    private final SequencedMap<Question, Answer> answers = new LinkedHashMap<>();

    /** The JVM finds this in {@code META-INF/services}. */
    public static final class Provider extends InetAddressResolverProvider {

        /** For the service loader. */
        public Provider() {}

        @Override
        public InetAddressResolver get(Configuration configuration) {
            return new LastAddresses(configuration.builtinResolver());
        }

        @Override
        public String name() {
            return "last addresses";
        }
    }

    private record Question(String host, int policy) {}

    /**
     * @param lookup is done when the system's resolver has returned, which can take half a minute
     * @param soon is done when that has happened, or the patience has ended
     */
    private record Answer(CompletableFuture<List<InetAddress>> lookup,
            CompletableFuture<List<InetAddress>> soon) {}

    LastAddresses(InetAddressResolver system) {
        this.system = system;
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        var question = new Question(host, policy.characteristics());
        var known = renewed(question);
        if (known.isPresent()) {
            return known.get().soon().join().stream();
        }
        var first = CompletableFuture.completedFuture(ask(question));
        keep(question, new Answer(first, first));
        return first.join().stream();
    }

    /** Empty for a name that has never resolved. At most one lookup of a name is under way. */
    private synchronized Optional<Answer> renewed(Question question) {
        var answer = Optional.ofNullable(answers.get(question))
                .map(old -> old.lookup().isDone() ? askBeside(question, old.lookup().join()) : old);
        answer.ifPresent(present -> keep(question, present));
        return answer;
    }

    private Answer askBeside(Question question, List<InetAddress> last) {
        var lookup = new CompletableFuture<List<InetAddress>>();
        try {
            var soon = lookup.copy().completeOnTimeout(last, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            // A virtual thread would hold its carrier for the whole lookup.
            Thread.ofPlatform().daemon().name("look-up").start(() -> {
                try {
                    lookup.complete(ask(question));
                } catch (UnknownHostException _) {
                    // A silent server and a deleted name look the same here.
                } finally {
                    lookup.complete(last);
                }
            });
            return new Answer(lookup, soon);
        } catch (OutOfMemoryError _) {
            // So the JVM says that the machine has run out of processes.
            lookup.complete(last);
            return new Answer(lookup, lookup);
        }
    }

    private List<InetAddress> ask(Question question) throws UnknownHostException {
        return system.lookupByName(question.host(), LookupPolicy.of(question.policy())).toList();
    }

    private synchronized void keep(Question question, Answer answer) {
        answers.putLast(question, answer);
        if (answers.size() > MOST_NAMES) {
            answers.pollFirstEntry();
        }
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
    }
}
