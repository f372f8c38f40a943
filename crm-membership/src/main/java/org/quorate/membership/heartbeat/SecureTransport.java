package org.quorate.membership.heartbeat;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.NodeStanding;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.Message;
import org.quorate.membership.setup.Advice;

/**
 * Signs outgoing messages and verifies incoming ones. A message must be authentic, from this cluster,
 * addressed to this life, and not a replay. Problems that an operator must fix are reported as notices. Only
 * the heartbeat thread uses this.
 */
final class SecureTransport {

    static final int EVERY_LINK = -1;

    private static final long MILLION = 1_000_000;
    private static final long OBJECTION_EVERY = 1_000_000_000L;

    private final HeartbeatSettings settings;
    private final LinkSockets links;
    private final InstantSource wallClock;
    private final Peers peers;
    private final Wire wire;
    private final Notices notices;
    private final ReplicaProgress progress;
    private final Kinships kinships;
    private final DuplicateNames duplicateNames;
    private final long life;
    private final ByteBuffer outgoing = ByteBuffer.allocate(Wire.LONGEST);
    private Map<NodeName, NodeStanding> nodes = Map.of();
    private Timings timings;
    private long sequence;
    private long nextObjectionAt = Long.MIN_VALUE;

    /** A verified message. */
    record Verified(NodeName from, Message message, ReplicaTrailer trailer) {}

    SecureTransport(HeartbeatSettings settings, LinkSockets links, Heartbeats.Ports ports,
            SecureRandom random) {
        this.settings = settings;
        this.links = links;
        this.timings = settings.timings();
        this.wallClock = ports.wallClock();
        this.progress = ports.progress();
        this.kinships = ports.kinships();
        this.life = settings.boot().life(random.nextLong());
        this.peers = new Peers(settings.self(), links.count(),
                () -> new ReplayGuard(life, links.count(), random::nextLong));
        this.wire = new Wire(settings.keys(), settings.cluster());
        this.notices = new Notices(ports.listener());
        this.duplicateNames = new DuplicateNames(settings.self());
    }

    DuplicateNames duplicateNames() {
        return duplicateNames;
    }

    /** Replaces the peers. */
    void setPeers(SortedMap<NodeName, List<InetSocketAddress>> places) {
        peers.replaceAll(places);
    }

    /** A node whose log is stale says only that. */
    void send(NodeName to, Message message, int link) {
        var trailer = progress.trailerFor(message, to).under(kinships.lineage(), to);
        var stale = progress.staleReason();
        var content = stale.isPresent()
                ? new Frame.Objection(StalePeers.objection(settings.self(), stale.get()))
                : new Frame.Core(message, trailer, kinships.trailerFor(to));
        peers.named(to).ifPresent(peer -> send(peer, peer.session().life(), content, link));
    }

    private void send(Peers.Peer peer, long toLife, Frame.Content content, int link) {
        int first = link == EVERY_LINK ? 0 : link;
        int last = Math.min(link == EVERY_LINK ? Integer.MAX_VALUE : link, peer.addresses().size() - 1);
        for (int each = first; each <= last; each++) {
            send(each, peer.addresses().get(each), peer.name(), toLife, content);
        }
    }

    private void send(int link, InetSocketAddress address, NodeName to, long toLife, Frame.Content content) {
        sequence++;
        wire.write(
                new Frame(link, settings.self(), to, life, toLife, sequence, wallClock.millis(), content),
                outgoing);
        links.send(link, address, outgoing);
    }

    /** Takes what the log says of the peers' boots, and the timings in force. */
    void follow(Standings standings, Timings inForce) {
        nodes = standings.nodes();
        timings = inForce;
    }

    Optional<Verified> open(int link, InetSocketAddress source, ByteBuffer datagram, long now) {
        return switch (wire.read(datagram)) {
            case Wire.Foreign() -> Optional.empty();
            case Wire.WrongKey() -> {
                notices.tell("key " + source, "heartbeats from " + peers.nameOf(source)
                        + " were not signed with this node's cluster key: one of the two has the "
                        + "wrong key file",
                        now);
                yield Optional.empty();
            }
            case Wire.Authentic(var frame) -> open(link, source, frame, now);
        };
    }

    private Optional<Verified> open(int link, InetSocketAddress source, Frame frame, long now) {
        if (frame.from().equals(settings.self()) && frame.life() != life) {
            objectToDuplicateName(link, source, frame, now);
            return Optional.empty();
        }
        var known = peers.named(frame.from());
        if (known.isEmpty() || !frame.to().equals(settings.self()) || frame.link() != link
                || link >= known.get().addresses().size()) {
            return Optional.empty();
        }
        var peer = known.get();
        if (!peer.addresses().get(link).equals(source)) {
            if (frame.life() != peer.session().life()) {
                duplicateNames.heard(frame.from(), now);
            }
            objectToAddress(link, source, frame, now);
            return Optional.empty();
        }
        boolean forThisLife = frame.toLife() == life;
        if (frame.content() instanceof Frame.Challenge(var nonce) && forThisLife) {
            send(peer, frame.life(), new Frame.Echo(nonce), link);
        }
        var admission = peer.boots().judge(frame.life(), frame.sequence(),
                Optional.ofNullable(nodes.get(peer.name())), timings, now);
        if (admission == BootWatch.Admission.REFUSE) {
            objectToCopy(link, source, frame, now);
        }
        if (admission != BootWatch.Admission.ADMIT) {
            return Optional.empty();
        }
        if (frame.content() instanceof Frame.Objection(var text) && forThisLife) {
            notices.tell("objection " + frame.from(), "node " + frame.from() + " says: " + text, now);
            duplicateNames.objected(frame.from(), text, now);
            kinships.stalePeers().objected(frame.from(), frame.life(), text);
        }
        return admit(peer, frame, now);
    }

    private Optional<Verified> admit(Peers.Peer peer, Frame frame, long now) {
        switch (peer.session().admit(frame, now)) {
            case ReplayGuard.Accepted() -> {
                duplicateNames.accepted();
                compareClocks(peer, frame, now);
                if (frame.content() instanceof Frame.Core core) {
                    kinships.stalePeers().takesPart(frame.from(), frame.life());
                    var evidence = kinships.outdates(frame.from(), core);
                    evidence.ifPresent(progress::markStale);
                    if (evidence.isPresent() || isRelated(frame.from(), core.epochs(), now)) {
                        return Optional.of(new Verified(frame.from(), core.message(), core.trailer()));
                    }
                }
            }
            case ReplayGuard.Dropped() -> {
            }
            case ReplayGuard.Replayed() -> notices.tell("replay " + frame.from(),
                    "heartbeats of node " + frame.from() + " were replayed: refused", now);
            case ReplayGuard.ToChallenge(var stranger, var nonce) ->
                send(peer, stranger, new Frame.Challenge(nonce), EVERY_LINK);
            case ReplayGuard.Stranger _ -> notices.tell("stranger " + frame.from(),
                    "heartbeats under the name of node " + frame.from()
                            + " come from a process that does not answer there: a firewall or a link "
                            + "that works only one way, two nodes with one name, or recorded heartbeats "
                            + "sent again; refused",
                    now);
        }
        return Optional.empty();
    }

    /** Nothing that a rival says is true of this node's log. */
    private boolean isRelated(NodeName from, EpochTrailer epochs, long now) {
        var kinship = kinships.heard(from, epochs, now);
        if (kinship == Kinships.Kinship.RIVAL) {
            notices.tell("rival " + from, Advice.rival(from) + ". " + Advice.ONE_OF_TWO, now);
        }
        return kinship == Kinships.Kinship.ANCESTOR || kinship == Kinships.Kinship.DESCENDANT;
    }

    /** Sends this node's problem to all other nodes, which report it to their operators. */
    void broadcastObjection(String text) {
        peers.all().forEach(
                peer -> send(peer, peer.session().life(), new Frame.Objection(text), EVERY_LINK));
    }

    private void compareClocks(Peers.Peer peer, Frame frame, long now) {
        long apart = wallClock.millis() - frame.wallMillis();
        if (peer.skew().lasts(apart, now)) {
            notices.tell("clock " + frame.from(),
                    "the wall clocks of this node and node " + frame.from() + " are "
                            + Math.abs(apart) + " ms apart (" + (apart > 0 ? "this one" : "the other")
                            + " is ahead): set them with NTP",
                    now);
        }
    }

    /** Reports that another process sends under this node's name. */
    private void objectToDuplicateName(int link, InetSocketAddress source, Frame frame, long now) {
        notices.tell("namesake", "another node runs under this node's name " + settings.self() + " at "
                + Peers.text(source) + ": two nodes with one name", now);
        if (now < nextObjectionAt) {
            return;
        }
        nextObjectionAt = now + OBJECTION_EVERY;
        send(link, source, frame.from(), frame.life(), new Frame.Objection("the name " + settings.self()
                + " is taken by the node at " + settings.own().get(link) + ": two nodes with one name"));
    }

    /** Reports that two machines are alive under one name and address. The log knows the other one. */
    private void objectToCopy(int link, InetSocketAddress source, Frame frame, long now) {
        duplicateNames.heard(frame.from(), now);
        var text = DuplicateNames.ofCopy(frame.from());
        notices.tell("copy " + frame.from(), text, now);
        if (now >= nextObjectionAt) {
            nextObjectionAt = now + OBJECTION_EVERY;
            send(link, source, frame.from(), frame.life(), new Frame.Objection(text));
        }
    }

    /** Reports that a node sends from an address other than its configured one. */
    private void objectToAddress(int link, InetSocketAddress source, Frame frame, long now) {
        var text = "node " + frame.from() + " sends from " + Peers.text(source) + " but is configured at "
                + configuredAt(frame.from(), link) + ": two nodes with one name, or a wrong address";
        notices.tell("place " + frame.from(), text, now);
        if (now >= nextObjectionAt) {
            nextObjectionAt = now + OBJECTION_EVERY;
            send(link, source, frame.from(), frame.life(), new Frame.Objection(text));
            peers.named(frame.from()).ifPresent(
                    peer -> send(peer, peer.session().life(), new Frame.Objection(text), link));
        }
    }

    private String configuredAt(NodeName node, int link) {
        return peers.named(node).map(peer -> Peers.text(peer.addresses().get(link))).orElse("no place");
    }

    void paused(long nanos, long now) {
        notices.tell("pause", "this daemon stalled for " + nanos / MILLION
                + " ms; what it received meanwhile was dropped", now);
    }
}
