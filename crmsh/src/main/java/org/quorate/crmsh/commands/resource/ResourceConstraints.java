package org.quorate.crmsh.commands.resource;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.PacemakerTools;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.ResourceLine;

/**
 * {@code resource move}, {@code ban} and {@code clear}. A plain move is a request to the cluster. A ban, a
 * move with a time and a move in a CIB file are location constraints with the ids that crm_resource uses.
 */
final class ResourceConstraints {

    private static final String BAN = "cli-ban-";
    private static final String PREFER = "cli-prefer-";

    private final Session session;
    private final ResourceRequests requests;
    private final Arguments arguments;
    private final Configuration configuration;
    /** The outermost resource: a group or clone moves as a whole. */
    private final Resource top;

    /** An instance serves a single command. */
    ResourceConstraints(Session session, Arguments arguments) {
        this.session = session;
        this.requests = new ResourceRequests(session);
        this.arguments = arguments;
        this.configuration = Workspace.read(session).configuration();
        this.top = configuration
                .resource(configuration.topOf(KnownNames.resource(configuration, arguments.text(0)).id()))
                .orElseThrow();
    }

    private Relocation relocation(ClusterStatus status) {
        return Relocation.parse(arguments, status.nodeNames(),
                ZonedDateTime.now(ZoneId.systemDefault()));
    }

    void move() {
        var status = session.status();
        var wanted = relocation(status);
        if (!session.isOnFile() && wanted.from().isEmpty()) {
            moveNow(wanted);
        } else if (session.isOnFile() && wanted.node().isEmpty()) {
            ban();
        } else if (session.isOnFile()) {
            var edits = new ArrayList<>(deleting(bans(wanted.node())));
            edits.add(location(PREFER + top.id(), wanted.preference("inf", servingRole())));
            session.edit(edits);
        } else {
            schedule(wanted, status);
        }
    }

    private void moveNow(Relocation wanted) {
        // An earlier move with a time would compete with this one.
        var earlier = earlierMove()
                .filter(each -> each instanceof Constraint.Location location
                        && location.preference() instanceof Constraint.Preference.ByRules);
        earlier.ifPresent(constraint -> session.edit(deleting(List.of(constraint.id()))));
        String node;
        try {
            node = requests.move(arguments.text(0), wanted.node()).to();
        } catch (Refusal refusal) {
            earlier.ifPresent(
                    constraint -> session.edit(List.of(new ConfigurationEdit.PutConstraint(constraint))));
            throw refusal;
        }
        earlier.ifPresent(constraint -> session.say("this replaces the earlier move " + constraint.id()));
        if (!wanted.until().isEmpty()) {
            prefer(wanted.to(node).preference("inf", servingRole()));
            session.say(top.id() + " is held on " + node + wanted.times());
        }
    }

    private void schedule(Relocation wanted, ClusterStatus status) {
        if (wanted.node().isEmpty()) {
            throw Refusal.usage("move: --at needs the node to move to");
        }
        if (top instanceof Resource.Clone clone && !clone.isPromotable()) {
            throw Refusal.because(top.id() + " is a clone and has nothing to move; use: ban");
        }
        if (status.node(wanted.node()).filter(NodeLine::isArbiter).isPresent()) {
            throw Refusal.because(wanted.node() + " is an arbiter and runs no resources");
        }
        if (!bans(wanted.node()).isEmpty()) {
            throw Refusal.because(top.id() + " has a ban on " + wanted.node()
                    + "; lift it first: crm resource clear " + top.id());
        }
        // If an earlier move holds the resource, a second rule goes on holding it until the new move is due.
        var states = new ResourceStates(status);
        boolean isHeld = earlierMove().isPresent()
                || states.within(List.of(top.id().value())).stream().flatMap(each -> each.requests().stream())
                        .anyMatch(request -> request.kind() == ResourceLine.Asked.Kind.STAY);
        var hold = states.servingNode(top.id().value()).filter(_ -> isHeld)
                .map(node -> new Relocation(node, "",
                        MoveTimes.text(ZonedDateTime.parse(wanted.from()).plusSeconds(1)))
                        .preference("inf", servingRole()))
                .orElse("");
        prefer(hold + wanted.preference("inf", servingRole()));
        session.say(top.id() + " is scheduled to run on " + wanted.node() + wanted.times()
                + "; cancel it with: crm resource clear " + top.id());
    }

    /** The constraint takes over from the request that keeps a moved resource in place. */
    private void prefer(String preference) {
        session.edit(List.of(location(PREFER + top.id(), preference)));
        requests.clear(top.id().value());
    }

    void ban() {
        var status = session.status();
        var typed = relocation(status);
        var wanted = typed.node().isEmpty() ? typed.to(servingNode(status)) : typed;
        session.edit(List
                .of(location(BAN + top.id() + "-on-" + wanted.node(), wanted.preference("-inf", "Started"))));
        session.say(top.id() + " is banned from " + wanted.node() + wanted.times()
                + (wanted.until().isEmpty() ? "; it may return after: clear " + top.id() : ""));
        session.waitIfAsked();
    }

    private String servingNode(ClusterStatus status) {
        var id = top.id().value();
        var node = session.isOnFile()
                ? new PacemakerTools(session).output("crm_resource", "-W", "-Q", "-r", id).lines().findFirst()
                : new ResourceStates(status).servingNode(id);
        return node.orElseThrow(() -> Refusal
                .because(id + " does not run; name the node: " + arguments.command() + " " + id + " NODE"));
    }

    private String servingRole() {
        return top instanceof Resource.Clone clone && clone.isPromotable() ? "Promoted" : "Started";
    }

    /** Ends requests, and deletes the constraints of {@code move}, {@code ban} and crm_resource. */
    void clear() {
        var left = own().filter(id -> id.value().startsWith(BAN) || id.value().startsWith(PREFER)).toList();
        if (!left.isEmpty()) {
            session.edit(deleting(left));
        }
        requests.clear(arguments.text(0));
        session.waitIfAsked();
    }

    private Optional<Constraint> earlierMove() {
        return own().filter(id -> id.value().equals(PREFER + top.id())).findFirst()
                .flatMap(configuration::constraint);
    }

    private List<ResourceId> bans(String node) {
        return own().filter(id -> id.value().startsWith(BAN) && id.value().endsWith("-on-" + node)).toList();
    }

    /** The location constraints of the named resource and of its outermost container. */
    private Stream<ResourceId> own() {
        return configuration.constraints().stream().filter(
                each -> each instanceof Constraint.Location location && (location.resource().equals(top.id())
                        || location.resource().value().equals(arguments.text(0))))
                .map(Constraint::id);
    }

    private static List<ConfigurationEdit> deleting(List<ResourceId> ids) {
        return ids.isEmpty() ? List.of() : List.of(new ConfigurationEdit.Delete(ids));
    }

    private ConfigurationEdit location(String id, String preference) {
        var parsed = CrmLanguage.parse("location " + id + " " + top.id() + preference, AgentKnowledge.NONE);
        if (!parsed.problems().isEmpty()) {
            throw Refusal.of(parsed.problems());
        }
        return new ConfigurationEdit.PutConstraint(parsed.configuration().constraints().getFirst());
    }
}
