package org.quorate.daemon.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;
import org.quorate.codec.SettingValue;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.DurableFile;
import org.quorate.state.ClusterState;
import org.quorate.state.Voter;
import org.quorate.state.Voters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@code peer} lines of the settings as the log has the voters. The next daemon binds its links by
 * them, and after a loss of the log it finds its peers by them.
 */
public final class PeerLines {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLines.class);
    private static final Pattern LINE = Pattern.compile("\\s*peer\\.([^\\s=]+)\\s*=\\s*(.*?)\\s*");

    private final Path file;
    private final NodeName self;
    private final String life;
    private volatile Voters wanted = Voters.NONE;

    public PeerLines(Path file, NodeName self, String life) {
        this.file = file;
        this.self = self;
        this.life = life;
    }

    /** Returns at once. The states from before this daemon's join are out of date. One caller at a time. */
    public void update(ClusterState state) {
        var own = state.nodes().get(self);
        if (own != null && own.life().equals(life) && !state.voters().equals(wanted)
                && state.voters().listed().containsKey(self)) {
            wanted = state.voters();
            Thread.ofVirtual().name("peer-lines").start(this::write);
        }
    }

    private synchronized void write() {
        try {
            var before = SavedFile.of(Files.readAllBytes(file)).settings();
            var after = following(before, wanted, self);
            if (!after.equals(before)) {
                DurableFile.edit(file, String.join("\n", after) + "\n");
                LOG.info("the peer lines follow the voters: file={}", file);
            }
        } catch (IOException | CodecException e) {
            LOG.warn("the peer lines of {} cannot be kept current: {}", file, e.toString());
        }
    }

    /**
     * A newcomer gets its line when it votes. This node's own line changes only with the number of links,
     * because its operator may be preparing a move.
     */
    static List<String> following(List<String> lines, Voters voters, NodeName self) {
        var unwritten = new TreeMap<String, Voter>();
        voters.all().forEach(voter -> unwritten.put(voter.name().value(), voter));
        var after = new ArrayList<String>();
        for (var line : lines) {
            var peer = LINE.matcher(line);
            if (!peer.matches()) {
                after.add(line);
                continue;
            }
            var words = List.of(SettingValue.plain(peer.group(2)).split("\\s+", -1));
            Optional.ofNullable(unwritten.remove(peer.group(1))).ifPresent(voter -> {
                boolean stays = voter.name().equals(self)
                        ? words.size() == voter.heartbeats().size() + 2
                        : String.join(" ", words).equals(voter.setting());
                after.add(stays ? line : line(voter));
            });
        }
        unwritten.values().stream().filter(voter -> voters.allow(voter.name())).map(PeerLines::line)
                .forEach(after::add);
        return after;
    }

    private static String line(Voter voter) {
        return "peer." + voter.name() + " = " + voter.setting();
    }
}
