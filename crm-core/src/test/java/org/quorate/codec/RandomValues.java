package org.quorate.codec;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Access;
import org.quorate.state.Activity;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.Evidence;
import org.quorate.state.Failures;
import org.quorate.state.Fencing;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.Observations;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.OwnerTerms;
import org.quorate.state.Position;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Progress;
import org.quorate.state.RecentKeys;
import org.quorate.state.Reloadable;
import org.quorate.state.Request;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.SameParameters;
import org.quorate.state.Silence;
import org.quorate.state.Terms;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;
import org.quorate.state.Voters;
import org.quorate.state.Wait;
import org.quorate.state.Warrant;
import org.quorate.state.WatchdogKind;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/** Generates random values from a seed. They use few names, so that references often match. */
final class RandomValues {

    private static final List<String> TEXTS = List.of("", "a", "10.0.0.1/24", "Grüße \"x\"\\\n\t",
            "\u0001\uD83D\uDE00",
            " blank ", "{}", "null", "0");

    private final RandomGenerator random;

    RandomValues(RandomGenerator random) {
        this.random = random;
    }

    private Evidence.Plug plug() {
        return new Evidence.Plug(id(), node(), text(), one(Evidence.Finding.values()));
    }

    ClusterState state() {
        return new ClusterState(new Position(number(), number(),
                one(new Integer[]{Position.FIRST_LEVEL, RuleChange.GRACES.level(), FeatureLevel.NEWEST})),
                new VersionedConfiguration(number(), configuration(), some(this::change),
                        some(this::primitive), Access.NONE),
                map(this::node, this::nodeStatus), map(this::id, this::resourceStatus),
                new Progress(transition(), map(this::actionId, () -> one(Progress.Ending.values()))),
                new Observations(
                        some(() -> new Fencing(node(), text(), one(Progress.Ending.values()), instant())),
                        new Evidence(List.of(), some(this::plug),
                                some(() -> new Evidence.Survival(id(), node())))),
                new RecentKeys(some(this::text)), random.nextBoolean() ? Voters.NONE : voters());
    }

    private Voters voters() {
        var listed = new TreeMap<NodeName, Voters.Listed>();
        some(this::voter).forEach(voter -> listed.put(voter.name(), new Voters.Listed(voter, number())));
        return new Voters(number() + 1, listed, new TreeSet<>(some(this::node)), some(this::voter),
                map(this::node, () -> random.nextInt(1, 9)), instant(), random.nextBoolean(),
                new Lineage(some(random::nextLong), map(this::node, () -> random.nextInt(1, 9))));
    }

    private Voter voter() {
        return new Voter(node(), one(NodeStatus.Kind.values()), random.nextInt(1, 9), text(),
                some(this::text));
    }

    private VoterChange voterChange() {
        return switch (random.nextInt(3)) {
            case 0 -> new VoterChange.Add(node(), one(NodeStatus.Kind.values()), text(), some(this::text));
            case 1 -> new VoterChange.Remove(node());
            default -> new VoterChange.Replace(node(), node(), text(), some(this::text));
        };
    }

    Command command() {
        return switch (random.nextInt(17)) {
            case 0 ->
                new Command.EditConfiguration(text(), instant(), origin(), text(), number() - 1, edits(),
                        random.nextBoolean()
                                ? List.of()
                                : List.of(new SameParameters(id(), text(), text())));
            case 1 -> new Command.NodeJoined(node(), incarnation(), text(), traits(), instant());
            case 2 -> one(new Command[]{new Command.NodeLost(node(), incarnation(), text(), instant()),
                    new Command.TurnOnGraces(instant()),
                    new Command.RaiseLevel(FeatureLevel.NEWEST, instant()),
                    new Command.TermsTaken(node(), incarnation(), number(), some(this::id), instant()),
                    new Command.AllowanceAsked(node(), incarnation(), duration(), instant()),
                    new Command.StallsReported(node(), duration(), duration(), instant()),
                    new Command.CalmReported(node(), incarnation(), duration(), instant()),
                    new Command.PlugSeen(plug(), instant()),
                    new Command.FreezeAnnounced(node(), incarnation(), duration(), instant()),
                    new Command.WitnessReported(node(), incarnation(),
                            new WitnessStanding(number(),
                                    Optional.of(new WitnessTerms(text(), number(), some(this::text), 2,
                                            duration(), duration(), duration())),
                                    duration(), true, text()),
                            instant()),
                    new Command.SilenceNoted(node(), number(), silence(), instant())});
            case 3 -> new Command.NodeLeaving(node(), incarnation(), instant());
            case 4 -> new Command.NodeLeft(node(), incarnation(), instant());
            case 5 -> new Command.AdoptTransition(transition(), instant());
            case 6 -> random.nextBoolean()
                    ? result()
                    : new Command.ActionResults(some(this::result), instant());
            case 7 -> new Command.MonitorChanged(node(), incarnation(), id(), text(), number(), opRecord(),
                    instant());
            case 8 -> random.nextBoolean()
                    ? new Command.SetAttributes(text(), node(), texts(), instant())
                    : new Command.SetAttributes(text(), node(), incarnation(), texts(), duration(),
                            instant());
            case 9 -> new Command.Forget(text(), one(Command.What.values()), some(this::id), some(this::node),
                    instant());
            case 10 -> new Command.MoveResource(text(), id(), node(), instant(), instant());
            case 11 -> new Command.RestartResource(text(), id(), instant());
            case 12 -> random.nextBoolean()
                    ? new Command.ClearRequests(text(), id(), instant())
                    : new Command.SetFailcount(text(), id(), node(), text(), random.nextInt(9), instant());
            case 13 -> new Command.VoterAdmitted(number(), node(), random.nextInt(1, 9), instant());
            case 14 -> one(new Command[]{new Command.VotersSettled(number(), instant()),
                    new Command.FormPair(some(this::voter), instant()),
                    new Command.WentAlone(node(), one(Warrant.values()), text(), random.nextLong(), number(),
                            some(this::voter), instant())});
            case 15 -> new Command.ChangeVoters(text(), instant(), origin(), number() - 1, some(this::voter),
                    voterChange());
            default -> new Command.ConfirmDead(text(), node(), incarnation(), origin(), instant());
        };
    }

    private Wait takeoverWait() {
        return random.nextInt(4) == 0 ? Wait.endless() : Wait.of(duration());
    }

    private Silence silence() {
        return random.nextInt(4) == 0 ? Silence.switchedOff() : new Silence.Lasted(duration());
    }

    private OwnerTerms terms() {
        var terms = new Terms(one(Guard.values()), duration(), duration(), takeoverWait());
        return random.nextBoolean()
                ? OwnerTerms.waiting(takeoverWait())
                : new OwnerTerms(takeoverWait(), duration(), random.nextBoolean(),
                        one(new OwnerTerms.Agreement[]{new OwnerTerms.Agreement.None(),
                                new OwnerTerms.Agreement.Inherited(number() + 1),
                                new OwnerTerms.Agreement.Offered(terms, number() + 1),
                                new OwnerTerms.Agreement.Confirmed(terms)}));
    }

    private PossibleOwner owner() {
        var standing = one(new PossibleOwner.Standing[]{PossibleOwner.Standing.MEMBER,
                PossibleOwner.Standing.REVOKED, new PossibleOwner.Standing.Lost(number() + 1, silence()),
                new PossibleOwner.Standing.Forfeited(number() + 1, silence())});
        return new PossibleOwner(node(), incarnation(), standing, grant(),
                Optional.of(grant()).filter(_ -> random.nextBoolean()),
                random.nextInt(4) == 0
                        ? PossibleOwner.Instance.ARRIVING
                        : new PossibleOwner.Instance.Present(one(PossibleOwner.Protection.values())),
                terms());
    }

    private PossibleOwner.Grant grant() {
        return new PossibleOwner.Grant(actionId(), random.nextInt(3));
    }

    private Command.ActionResult result() {
        return new Command.ActionResult(actionId(), node(), incarnation(), opRecord(), instant());
    }

    Outcome outcome() {
        return switch (random.nextInt(3)) {
            case 0 -> new Outcome.Accepted(number());
            case 1 -> new Outcome.Duplicate();
            default -> new Outcome.Refused(some(() -> new Problem(text(), text())));
        };
    }

    // ----- configuration

    Configuration configuration() {
        return new RandomConfigurations(random).configuration();
    }

    List<ConfigurationEdit> edits() {
        return new RandomConfigurations(random).edits();
    }

    private Resource.Primitive primitive() {
        return new RandomConfigurations(random).primitive();
    }

    // ----- state

    private ConfigurationChange change() {
        return new ConfigurationChange(number(), instant(), origin(), text(), edits());
    }

    private ConfigurationChange.Origin origin() {
        return new ConfigurationChange.Origin(text(), text(), text());
    }

    private NodeStatus nodeStatus() {
        return new NodeStatus(incarnation(), text(), one(NodeStatus.Presence.values()), traits(), texts(),
                instant(),
                number(), takeoverWait());
    }

    private NodeStatus.Traits traits() {
        return new NodeStatus.Traits(one(NodeStatus.Kind.values()), one(NodeStatus.Isolation.values()),
                random.nextInt(5), new Boot(text(), text()), duration()).with(one(WatchdogKind.values()));
    }

    private ResourceStatus resourceStatus() {
        return new ResourceStatus(map(this::node, this::onNode),
                some(this::owner),
                some(() -> random.nextBoolean()
                        ? new Request.Move(node(), number(), instant())
                        : random.nextBoolean()
                                ? new Request.Lock(node(), number(), instant())
                                : new Request.Restart(number())));
    }

    private ResourceOnNode onNode() {
        if (random.nextInt(3) == 0) {
            return ResourceOnNode.UNKNOWN.withActivity(activity());
        }
        var operations = map(this::text, this::opRecord);
        var sequences = new TreeMap<String, Long>();
        operations.keySet().stream().limit(1).forEach(key -> sequences.put(key, number()));
        return new ResourceOnNode(activity(), operations,
                map(this::text, () -> new Failures(7, opRecord(), random.nextInt(3))), sequences);
    }

    private Activity activity() {
        return switch (random.nextInt(5)) {
            case 0 -> new Activity.Unknown();
            case 1 -> new Activity.Inactive();
            case 2 -> new Activity.Active(one(Role.values()));
            case 3 -> new Activity.Failing(one(Role.values()), text());
            default -> new Activity.StopFailed(one(Role.values()));
        };
    }

    private OpRecord opRecord() {
        return new OpRecord(actionId(), random.nextInt(192), one(OpRecord.Status.values()), instant(),
                duration(),
                text(), text(), new Reloadable(new TreeSet<>(some(this::text)), text()));
    }

    private Transition transition() {
        return new Transition(number(), number(), instant(), some(() -> new Action(actionId(), work(),
                some(this::actionId), new Reason(one(Reason.Kind.values()), texts()))));
    }

    private Work work() {
        return switch (random.nextInt(3)) {
            case 0 -> new Work.Run(node(), incarnation(), id(), one(Work.Task.values()), duration(),
                    one(Role.values()), duration());
            case 1 -> new Work.Cancel(node(), incarnation(), id(), text());
            default -> new Work.Fence(node(), incarnation(), node(), id(), duration(),
                    one(Work.FenceKind.values()));
        };
    }

    // ----- small

    private ActionId actionId() {
        return new ActionId(number(), random.nextInt(100));
    }

    private NodeName node() {
        return new NodeName("n" + random.nextInt(4));
    }

    private ResourceId id() {
        return new ResourceId("r" + random.nextInt(5));
    }

    private Incarnation incarnation() {
        return new Incarnation(random.nextInt(9));
    }

    private Instant instant() {
        return Instant.ofEpochSecond(1_700_000_000L + random.nextInt(1000),
                random.nextBoolean() ? 0 : random.nextInt(1_000_000_000));
    }

    private Duration duration() {
        return Duration.ofNanos(random.nextLong(10_000_000_000L));
    }

    private long number() {
        return random.nextInt(4) == 0 ? random.nextLong(1L << 60) : random.nextInt(100);
    }

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private SortedMap<String, String> texts() {
        return map(this::text, this::text);
    }

    private <T> T one(T[] all) {
        return all[random.nextInt(all.length)];
    }

    private <T> List<T> some(Supplier<T> make) {
        var all = new ArrayList<T>();
        for (int i = random.nextInt(3); i > 0; i--) {
            all.add(make.get());
        }
        return all;
    }

    private <K extends Comparable<K>, V> SortedMap<K, V> map(Supplier<K> key, Supplier<V> value) {
        var all = new TreeMap<K, V>();
        for (int i = random.nextInt(4); i > 0; i--) {
            all.put(key.get(), value.get());
        }
        return all;
    }
}
