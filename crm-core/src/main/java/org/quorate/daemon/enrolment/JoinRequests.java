package org.quorate.daemon.enrolment;

import java.util.UUID;
import org.quorate.state.ConfigurationChange.Origin;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.api.ClusterControl;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;
import org.quorate.model.EnumWords;
import org.quorate.model.Problem;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.VoterChange;
import org.quorate.state.Voters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Judges a request to join, adds the voter, and gives the new machine its files. Thread-safe. */
final class JoinRequests {

    private static final Logger LOG = LoggerFactory.getLogger(JoinRequests.class);
    private static final Duration MOST_SKEW = Duration.ofMinutes(1);
    /** How long a machine that was admitted in its token's last moment may take to start. */
    private static final Duration ARRIVAL = Duration.ofMinutes(2);
    private static final Duration COMMIT_LIMIT = Duration.ofSeconds(10);
    private static final Duration APPLY_LIMIT = Duration.ofSeconds(2);

    private final ClusterControl control;
    private final InstantSource clock;
    private final TokenBook tokens;

    JoinRequests(ClusterControl control, InstantSource clock, TokenBook tokens) {
        this.control = control;
        this.clock = clock;
        this.tokens = tokens;
    }

    synchronized void expect(JoinToken token, Instant until) throws IOException {
        tokens.put(new TokenBook.Entry(TokenBook.digest(token.secret()), until, "", ""), clock.instant());
    }

    synchronized boolean knowsTokens() {
        return !tokens.entries(clock.instant()).isEmpty();
    }

    private static Json.Fields refused(String why) {
        return Json.object().put("refused", why);
    }

    /** Asks the caller to try again. */
    private static Json.Fields busy(String why) {
        return Json.object().put("busy", why);
    }

    private Voters voters() {
        return control.state().voters().or(control.votersAtSetUp(), clock.instant());
    }

    /** A caller that got no answer asks again with the same key, and gets the same voter. */
    synchronized Json.Fields answer(JsonAt request, CertificateAuthority authority, String clusterKey)
            throws IOException, GeneralSecurityException {
        var found = tokens.find(request.text("secret"), clock.instant());
        var publicKey = Pem.publicKey(request.text("key"));
        var add = new VoterChange.Add(request.field("node").as(NodeName::new),
                request.field("kind").word(NodeStatus.Kind.class), request.text("log"),
                request.list("heartbeats", JsonAt::text));
        if (found.isEmpty()) {
            return refused("this node has not made that token; check it, or make one: crm cluster token");
        }
        if (!JoinWire.proves(request.text("proof"), publicKey, request.text("secret"))) {
            return refused("this machine's private key does not belong to its public key");
        }
        var used = new TokenBook.Entry(found.get().digest(), found.get().until(), add.voter().value(),
                TokenBook.digest(request.text("key")));
        var objection = objection(found.get(), used, request.field("clock").instant());
        var refusal = objection.isPresent()
                ? objection.map(JoinRequests::refused)
                : add(add, found.get(), used);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var peers = new TreeMap<String, String>();
        voters().all().forEach(voter -> peers.put(voter.name().value(),
                EnumWords.word(voter.kind()) + " " + voter.log() + " "
                        + String.join(" ", voter.heartbeats())));
        LOG.info("a token admits node={}", add.voter());
        return voters().awaited(add.voter()).isEmpty()
                ? busy("this node has not applied the new voter yet")
                : Json.object().put("cluster", control.view().cluster()).put("peers", Json.texts(peers))
                        .put("number", voters().awaited(add.voter()).orElseThrow().number())
                        .put("authority", authority.own()).put("clusterKey", clusterKey)
                        .put("certificate",
                                authority.certify(add.voter().value(), publicKey, clock.instant()));
    }

    private Optional<String> objection(TokenBook.Entry known, TokenBook.Entry used, Instant theirs) {
        var now = clock.instant();
        var apart = Duration.between(now, theirs);
        var name = new NodeName(used.node());
        if (!known.node().isEmpty() && !known.equals(used)) {
            return Optional.of("node " + known.node() + " has used this token; make another: crm cluster "
                    + "token");
        }
        if (now.isAfter(known.until())) {
            return Optional.of("the token expired at " + known.until() + "; make another: crm cluster token");
        }
        if (apart.abs().compareTo(MOST_SKEW) > 0) {
            return Optional.of("this machine's clock is " + apart.abs().toSeconds() + " s "
                    + (apart.isNegative() ? "behind" : "ahead of") + " the cluster's; set both with NTP");
        }
        boolean isTaken = voters().listed().containsKey(name)
                || (voters().awaited(name).isPresent() && !known.equals(used));
        return isTaken
                ? Optional.of("the name " + name + " is taken; change this machine's host name, or first: "
                        + "crm cluster remove " + name)
                : Optional.empty();
    }

    /** Empty if the voter is awaited now. The token is spent before that, and restored if it is refused. */
    private Optional<Json.Fields> add(VoterChange.Add add, TokenBook.Entry known, TokenBook.Entry used)
            throws IOException {
        if (voters().awaited(add.voter()).isPresent()) {
            return Optional.empty();
        }
        if (!voters().haveSettled() || !voters().awaited().isEmpty()) {
            return Optional.of(busy("another change of the voters is under way; see crm cluster status"));
        }
        var closed = closedPort(add);
        if (closed.isPresent()) {
            return closed.map(port -> refused("the cluster does not reach this machine at " + port
                    + "; open that port"));
        }
        tokens.put(used, clock.instant());
        return switch (submit(add)) {
            case ClusterControl.Answer.Said(Outcome.Refused(var problems)) -> {
                tokens.put(known, clock.instant());
                yield Optional.of(refused(problems.stream().map(Problem::toString)
                        .collect(Collectors.joining("; "))));
            }
            case ClusterControl.Answer.Said _ -> {
                var revision = control.view().revision();
                if (voters().awaited(add.voter()).isEmpty()) {
                    control.changed(revision, APPLY_LIMIT).toCompletableFuture().join();
                }
                yield Optional.empty();
            }
            case ClusterControl.Answer.NotAgreed _,ClusterControl.Answer.Unsure _ ->
                Optional.of(busy("the cluster commits nothing; see crm status there"));
        };
    }

    private static Optional<String> closedPort(VoterChange.Add add) {
        return PortProbe.accepts(HostPort.parse(add.log()))
                ? add.heartbeats().stream().filter(link -> !PortProbe.echoes(HostPort.parse(link)))
                        .map(link -> link + " (UDP)").findFirst()
                : Optional.of(add.log() + " (TCP)");
    }

    private ClusterControl.Answer submit(VoterChange change) {
        return control.submit(new Command.ChangeVoters(UUID.randomUUID().toString(), clock.instant(),
                new Origin("token", control.view().node().value(), "join"), -1, control.votersAtSetUp(),
                change),
                COMMIT_LIMIT).toCompletableFuture().join();
    }

    /** Removes a voter whose token has expired before it ever joined. It would block every other. */
    synchronized void giveUp() {
        var now = clock.instant();
        for (var voter : voters().awaited()) {
            var own = tokens.entries(now).stream().filter(entry -> entry.node().equals(voter.name().value()))
                    .toList();
            if (!own.isEmpty() && own.stream().allMatch(entry -> now.isAfter(entry.until().plus(ARRIVAL)))
                    && !control.state().nodes().containsKey(voter.name()) && forget(own)) {
                LOG.warn("node {} did not come before its token expired, and is removed", voter.name());
                submit(new VoterChange.Remove(voter.name()));
            }
        }
    }

    /** A later voter of that name is not these tokens' affair. */
    private boolean forget(List<TokenBook.Entry> expired) {
        try {
            for (var entry : expired) {
                tokens.put(new TokenBook.Entry(entry.digest(), entry.until(), "", ""), clock.instant());
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
