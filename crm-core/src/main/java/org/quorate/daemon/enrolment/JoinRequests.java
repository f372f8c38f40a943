package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.Invitations.Role;
import org.quorate.api.routes.Watch;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;
import org.quorate.model.Problem;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Voter;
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

    private final JoinKeys joinKeys;

    JoinRequests(ClusterControl control, JoinKeys joinKeys, InstantSource clock, TokenBook tokens) {
        this.joinKeys = joinKeys;
        this.control = control;
        this.clock = clock;
        this.tokens = tokens;
    }

    /** A token that is known stays as it is: the log may tell of it again. */
    synchronized void expect(String digest, Instant until) throws IOException {
        if (tokens.entries(clock.instant()).stream().noneMatch(entry -> entry.digest().equals(digest))) {
            tokens.put(TokenBook.Entry.unused(digest, until), clock.instant());
        }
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
    synchronized Json.Fields answer(JsonAt request, CertificateAuthority authority)
            throws IOException, GeneralSecurityException, InterruptedException {
        // A token of an earlier CA is not found.
        var token = JoinToken.of(request.text("secret"), Pem.certificate(authority.own()));
        var ofArbiter = tokens.find(token.digest(Role.ARBITER), clock.instant());
        var found = ofArbiter.or(() -> tokens.find(token.digest(Role.ANY), clock.instant()));
        var applicant = Applicant.of(request);
        if (found.isEmpty()) {
            return refused("the node that you have named has not made that token; check it, or type there: "
                    + "crm cluster token");
        }
        if (ofArbiter.isPresent() && applicant.place().kind() != NodeStatus.Kind.ARBITER) {
            return refused("that token is only for an arbiter; add --arbiter, or make another: crm cluster "
                    + "token");
        }
        return request.has("check")
                ? checked(applicant, found.get(), request.field("clock").instant())
                : admitted(applicant, found.get(), request, authority);
    }

    private Json.Fields admitted(Applicant applicant, TokenBook.Entry token, JsonAt request,
            CertificateAuthority authority)
            throws IOException, GeneralSecurityException, InterruptedException {
        var publicKey = Pem.publicKey(request.text("key"));
        if (!JoinWire.proves(request.text("proof"), publicKey, request.text("secret"))) {
            return refused("this machine's private key does not belong to its public key");
        }
        int present = voters().all().stream().filter(voter -> voter.name().equals(applicant.name()))
                .mapToInt(Voter::number).findFirst().orElse(TokenBook.Entry.NO_VOTER);
        var used = token.usedBy(applicant.name().value(), TokenBook.digest(request.text("key")),
                present);
        boolean isRepeated = token.hasServed(used) && voters().awaited(applicant.name()).isPresent()
                && present != token.replaces();
        var objection = Optional.of(token)
                .filter(known -> !known.node().isEmpty() && !known.hasServed(used)).map(JoinRequests::spent)
                .or(() -> untimely(token, request.field("clock").instant()))
                .or(() -> isRepeated ? Optional.empty() : taken(applicant, token))
                .or(() -> unfit(applicant));
        if (objection.isPresent()) {
            return refused(objection.get());
        }
        var delay = isRepeated ? Optional.<Json.Fields>empty() : add(applicant, token, used);
        if (delay.isEmpty() && !applicant.holding().isEmpty()) {
            delay = commit(
                    new Command.EditConfiguration(UUID.randomUUID().toString(), clock.instant(), origin(),
                            "standby until the new name is configured", -1, applicant.holding()));
        }
        if (delay.isPresent()) {
            return delay.get();
        }
        LOG.info("a token admits node={}", applicant.name());
        var voter = voters().awaited(applicant.name()).filter(one -> one.kind() == applicant.place().kind());
        return voter.isEmpty() ? busy("the voters are changing") : welcome(voter.get(), publicKey, authority);
    }

    /** Judges a node that has not left yet, and changes nothing. Only its new ports can be tried. */
    private Json.Fields checked(Applicant applicant, TokenBook.Entry token, Instant theirs) {
        var present = applicant.predecessor(voters()).stream()
                .flatMap(voter -> Stream.concat(Stream.of(voter.log()), voter.heartbeats().stream()))
                .toList();
        return Optional.of(token)
                .filter(known -> !known.node().isEmpty() && !known.node().equals(applicant.name().value()))
                .map(JoinRequests::spent)
                .or(() -> untimely(token, theirs)).or(() -> taken(applicant, token))
                .or(() -> unfit(applicant))
                .or(() -> PortProbe.closedPort(applicant.place(), present)).map(JoinRequests::refused)
                .orElseGet(Json::object);
    }

    /** An arbiter is entered as restricted before it gets a key. */
    private Json.Fields welcome(Voter added, PublicKey key, CertificateAuthority authority)
            throws GeneralSecurityException {
        var name = added.name();
        boolean isArbiter = added.kind() == NodeStatus.Kind.ARBITER;
        try {
            if (isArbiter) {
                joinKeys.restrict(name);
            }
        } catch (IOException e) {
            return busy(String.valueOf(e.getMessage()));
        }
        var held = joinKeys.held();
        if (!held.keyring().newest().authority().equals(authority.own())) {
            return busy("the keys are being changed");
        }
        var peers = new TreeMap<String, String>();
        voters().all().forEach(voter -> peers.put(voter.name().value(), voter.setting()));
        var certificate = isArbiter
                ? authority.certifyRestricted(name.value(), key, clock.instant())
                : authority.certify(name.value(), key, clock.instant());
        var answer = Json.object().put("cluster", control.view().cluster()).put("peers", Json.texts(peers))
                .put("number", added.number()).put("authority", authority.own())
                .put("certificate", certificate);
        return held.keyring().version() == 0
                ? answer.put("clusterKey", HexFormat.of().formatHex(held.sealingSecrets().getFirst()) + "\n")
                : answer.put("keyring", held.welcome(name, certificate));
    }

    private Optional<String> unfit(Applicant applicant) {
        var before = applicant.predecessor(voters())
                .filter(voter -> voter.kind() != applicant.place().kind());
        if (before.isPresent()) {
            return Optional.of(before.get().name() + " is known as " + EnumWords.word(before.get().kind())
                    + "; join as that, or first: crm cluster remove " + before.get().name());
        }
        if (joinKeys.held().keyring().restricted().contains(applicant.name())
                && applicant.place().kind() == NodeStatus.Kind.NODE) {
            return Optional.of(applicant.name() + " was an arbiter; first: crm cluster rotate-keys");
        }
        return Optional.empty();
    }

    /** An awaited voter's name is free, unless another machine is just joining under it. */
    private Optional<String> taken(Applicant applicant, TokenBook.Entry own) {
        var name = applicant.name();
        var now = clock.instant();
        boolean isTaken = voters().listed().containsKey(name)
                ? !applicant.formerly().equals(Optional.of(name))
                : voters().awaited(name).isPresent() && applicant.formerly().isEmpty()
                        && !control.state().nodes().containsKey(name) && tokens.entries(now).stream()
                                .anyMatch(other -> !other.equals(own) && other.node().equals(name.value())
                                        && now.isBefore(other.until()));
        return Optional.of("the name " + name + " is taken; change this machine's host name, or first: crm "
                + "cluster remove " + name).filter(_ -> isTaken);
    }

    private static String spent(TokenBook.Entry token) {
        return "node " + token.node() + " has used this token; make another: crm cluster token";
    }

    private Optional<String> untimely(TokenBook.Entry known, Instant theirs) {
        var now = clock.instant();
        var apart = Duration.between(now, theirs);
        if (now.isAfter(known.until())) {
            return Optional.of("the token expired at " + known.until() + "; make another: crm cluster token");
        }
        if (apart.abs().compareTo(MOST_SKEW) > 0) {
            return Optional.of("this machine's clock is " + apart.abs().toSeconds() + " s "
                    + (apart.isNegative() ? "behind" : "ahead of") + " the cluster's; set both with NTP");
        }
        return Optional.empty();
    }

    /** Empty if the voter is awaited now. The token is spent before that, and restored if it is refused. */
    private Optional<Json.Fields> add(Applicant applicant, TokenBook.Entry known, TokenBook.Entry used)
            throws IOException, InterruptedException {
        if (applicant.mustWait(control.state(), voters())) {
            return Optional.of(busy("another change of the voters is under way; see crm cluster status"));
        }
        var closed = PortProbe.closedPort(applicant.place(), List.of());
        if (closed.isPresent()) {
            return closed.map(JoinRequests::refused);
        }
        tokens.put(used, clock.instant());
        var delay = commit(asking(applicant.change(voters())));
        if (delay.filter(answer -> JsonAt.root(answer.done()).has("refused")).isPresent()) {
            tokens.put(known, clock.instant());
        }
        return delay;
    }

    /** Empty once this node has applied the command. */
    private Optional<Json.Fields> commit(Command command) throws InterruptedException {
        return switch (control.submit(command, COMMIT_LIMIT).toCompletableFuture().join()) {
            case ClusterControl.Answer.Said(Outcome.Refused(var problems), _) -> Optional
                    .of(refused(problems.stream().map(Problem::toString).collect(Collectors.joining("; "))));
            case ClusterControl.Answer.Said(Outcome.Accepted _, var index) -> new Watch(control)
                    .until(() -> control.state().position().index() >= index, APPLY_LIMIT)
                            ? Optional.empty()
                            : Optional.of(busy("this node is behind the log"));
            default -> Optional.of(busy("the cluster commits nothing; see crm status there"));
        };
    }

    private Origin origin() {
        return new Origin("token", control.view().node().value(), "join");
    }

    private Command asking(VoterChange change) {
        return new Command.ChangeVoters(UUID.randomUUID().toString(), clock.instant(), origin(), -1,
                control.votersAtSetUp(), change);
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
                control.submit(asking(new VoterChange.Remove(voter.name())), COMMIT_LIMIT)
                        .toCompletableFuture().join();
            }
        }
    }

    /** A later voter of that name is not these tokens' affair. */
    private boolean forget(List<TokenBook.Entry> expired) {
        try {
            for (var entry : expired) {
                tokens.put(TokenBook.Entry.unused(entry.digest(), entry.until()), clock.instant());
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
