package org.quorate.api.routes;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.LinksChanged;
import org.quorate.codec.CodecException;
import org.quorate.membership.HostPort;
import org.quorate.model.text.IpAddress;
import org.quorate.state.Command;
import org.quorate.state.Voter;

/** Adds or removes a link in the log. Each daemon binds its new addresses at its next start. */
record LinksCall(ClusterControl control, InstantSource clock, CommandSubmitter submitting) {

    /**
     * A request that has been carried out changes nothing, so that an interrupted command can be repeated.
     */
    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "add", "remove");
        if (body.has("add") == body.has("remove")) {
            throw new CodecException("should have either add or remove", "");
        }
        var voters = control.state().voters().or(control.votersAtSetUp(), clock.instant()).all();
        var changed = body.has("add")
                ? with(voters, body.texts("add"))
                : without(voters, body.text("remove"));
        if (!changed.equals(voters)) {
            refuseIfUnready(voters);
            submitting.submit(call.caller(),
                    new Command.SetLinks(Call.key(body), control.votersAtSetUp(), changed, clock.instant()));
        }
        return Reply.ok(new LinksChanged(changed.getFirst().heartbeats().size(), needsRestart(changed)));
    }

    private boolean needsRestart(List<Voter> voters) {
        return control.votersAtSetUp().getFirst().heartbeats().size() != voters.getFirst().heartbeats()
                .size();
    }

    private List<Voter> with(List<Voter> voters, SortedMap<String, String> hosts) {
        var names = voters.stream().map(voter -> voter.name().value()).sorted().toList();
        if (!names.equals(List.copyOf(hosts.keySet()))) {
            throw refusal("give one address for each of " + String.join(", ", names));
        }
        Function<Voter, String> place = voter -> new HostPort(
                literal(hosts.getOrDefault(voter.name().value(), "")),
                HostPort.parse(voter.heartbeats().getFirst()).port()).toString();
        if (voters.stream().allMatch(voter -> voter.heartbeats().contains(place.apply(voter)))) {
            return voters;
        }
        for (var link : control.inTouch().links()) {
            // A host name in the list may stand for the same address, which a daemon could not bind twice.
            hosts.values().stream().filter(host -> isAt(link.from(), host) || isAt(link.to(), host))
                    .findFirst()
                    .ifPresent(host -> {
                        throw refusal(host + " is on link " + link.number() + " already");
                    });
        }
        return voters.stream().map(voter -> voter.withHeartbeats(
                Stream.concat(voter.heartbeats().stream(), Stream.of(place.apply(voter))).toList())).toList();
    }

    private static String literal(String host) {
        var address = IpAddress.parse(host).map(_ -> InetAddress.ofLiteral(host))
                .filter(one -> !one.isAnyLocalAddress() && !one.isMulticastAddress());
        return address.map(_ -> host)
                .orElseThrow(() -> refusal("'" + host + "' is not a machine's IP address, such as 10.1.0.1"));
    }

    private static boolean isAt(HostPort place, String host) {
        return place.host().equals(host)
                || IpAddress.parse(host).filter(one -> IpAddress.parse(place.host()).equals(Optional.of(one)))
                        .isPresent();
    }

    private List<Voter> without(List<Voter> voters, String host) {
        int link = linkOf(voters, host);
        if (link < 0 && linkOf(control.votersAtSetUp(), host) > 0) {
            return voters;
        }
        if (link <= 0) {
            throw refusal(link < 0
                    ? "no node has the address '" + host + "'; crm cluster status lists them"
                    : "link 0 cannot be removed; crm cluster change-node gives a node another address on it");
        }
        return voters.stream().map(voter -> voter.withHeartbeats(IntStream.range(0, voter.heartbeats().size())
                .filter(each -> each != link).mapToObj(voter.heartbeats()::get).toList())).toList();
    }

    private static int linkOf(List<Voter> voters, String host) {
        return voters.stream().flatMapToInt(voter -> IntStream.range(0, voter.heartbeats().size())
                .filter(link -> isAt(HostPort.parse(voter.heartbeats().get(link)), host))).min().orElse(-1);
    }

    /** Until the last restart, only the first link is certain to connect all nodes. */
    private void refuseIfUnready(List<Voter> voters) {
        if (needsRestart(voters)) {
            throw refusal("the last change is not finished; first: crm cluster restart --all");
        }
        for (var voter : voters) {
            if (!voter.name().equals(control.view().node()) && control.inTouch().links().stream().noneMatch(
                    link -> link.peer().equals(voter.name()) && link.number() == 0 && !link.hasFailed())) {
                throw refusal(voter.name() + " must answer on link 0 first; see crm cluster status");
            }
        }
    }

    private static CallRefusal refusal(String why) {
        return new CallRefusal(Reply.CONFLICT, "links", why);
    }
}
