package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.AgreedState;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Membership;
import org.quorate.membership.NodeName;
import org.quorate.membership.NodeStanding;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.VoterList;

/**
 * A small replicated state for tests. The commands "join n 5" and "lost n 5" set standings. "voters 2 a=0
 * b=2" sets a voter list, with the version that added each voter. "ballast 64" adds 64 MiB to each snapshot.
 * All other lines are stored.
 */
final class Roster implements AgreedState {

    private static final Pattern STANDING = Pattern.compile("(join|lost) (\\S+) (\\d+)");

    private static final char END = '\0';
    private static final int MEBIBYTE = 1 << 20;
    private static final Pattern VOTER = Pattern.compile("(\\S+)=(\\d+)");
    private static final Pattern VOTERS = Pattern.compile("voters (\\d+)((?: \\S+=\\d+)+)");

    private final SortedSet<NodeName> voters;
    private final List<String> lines = new ArrayList<>();
    private long index = -1;
    /** Set on an arbiter that runs altered code. */
    volatile boolean takesAnything;
    private @Nullable Membership membership;

    Roster(SortedSet<NodeName> voters) {
        this.voters = voters;
    }

    synchronized void feed(Membership to) {
        membership = to;
        to.standings(standings());
    }

    @Override
    public synchronized byte[] apply(long at, byte[] command) {
        var line = new String(command, UTF_8);
        lines.add(line.length() > 100 ? line.substring(0, 100) : line);
        index = at;
        tell();
        return ("done " + lines.size()).getBytes(UTF_8);
    }

    @Override
    public synchronized Image snapshot() {
        var text = (index + "\n" + String.join("\n", lines) + END).getBytes(UTF_8);
        int ballast = ballast();
        return taker -> {
            taker.accept(text);
            for (int part = 0; part < ballast; part++) {
                taker.accept(ballast(part));
            }
        };
    }

    @Override
    public synchronized long restore(long at, Iterator<byte[]> parts) {
        var text = new ByteArrayOutputStream();
        var rest = new CRC32();
        boolean ended = false;
        while (parts.hasNext()) {
            var part = parts.next();
            int end = ended ? -1 : new String(part, ISO_8859_1).indexOf(END);
            if (!ended) {
                text.write(part, 0, end < 0 ? part.length : end);
            }
            if (ended || end >= 0) {
                rest.update(part, end + 1, part.length - end - 1);
                ended = true;
            }
        }
        lines.clear();
        text.toString(UTF_8).lines().forEach(lines::add);
        index = Long.parseLong(lines.removeFirst());
        var expected = new CRC32();
        IntStream.range(0, ballast()).forEach(part -> expected.update(ballast(part)));
        if (rest.getValue() != expected.getValue()) {
            throw new IllegalStateException("the state is not what it was");
        }
        tell();
        return index;
    }

    @Override
    public boolean isOpenTo(Set<NodeName> arbiters, byte[] command) {
        return takesAnything;
    }

    /** The extra MiB in each snapshot, from the newest "ballast" line. */
    private int ballast() {
        return lines.reversed().stream().filter(line -> line.startsWith("ballast ")).findFirst()
                .map(line -> Integer.parseInt(line.substring("ballast ".length()))).orElse(0);
    }

    private static byte[] ballast(int part) {
        var bytes = new byte[MEBIBYTE];
        new Random(part).nextBytes(bytes);
        return bytes;
    }

    private void tell() {
        if (membership != null) {
            membership.standings(standings());
        }
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    synchronized long index() {
        return index;
    }

    private Standings standings() {
        var nodes = new TreeMap<NodeName, NodeStanding>();
        for (var line : lines) {
            var words = STANDING.matcher(line);
            if (words.matches()) {
                nodes.put(new NodeName(words.group(2)),
                        new NodeStanding(new Incarnation(Long.parseLong(words.group(3))),
                                words.group(1).equals("join") ? Standing.MEMBER : Standing.LOST));
            }
        }
        return new Standings(index, nodes, list(), Timings.DEFAULT);
    }

    private VoterList list() {
        var list = VoterList.settled(0, voters);
        for (var line : lines) {
            var words = VOTERS.matcher(line);
            if (words.matches()) {
                var since = new TreeMap<NodeName, Long>();
                var voter = VOTER.matcher(words.group(2));
                while (voter.find()) {
                    since.put(new NodeName(voter.group(1)), Long.valueOf(voter.group(2)));
                }
                list = new VoterList(Long.parseLong(words.group(1)), since, list.names(),
                        Timings.DEFAULT.takeoverWait());
            }
        }
        return list;
    }
}
