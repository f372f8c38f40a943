package org.quorate.crmsh.commands.ra;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.ExitCode;
import org.quorate.agent.PrimitiveCheck;
import org.quorate.agent.trial.Contract;
import org.quorate.agent.trial.Trial;
import org.quorate.agent.trial.Trial.Manners;
import org.quorate.agent.trial.Trial.Roles;
import org.quorate.agent.trial.TrialFinding;
import org.quorate.agent.trial.TrialFinding.Mark;
import org.quorate.agent.trial.TriedAgent.Answer;
import org.quorate.crmsh.agents.ConfiguredAgent;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.display.Paint;
import org.quorate.display.Wrapping;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;

/** Runs an agent with the given parameters, and reports problems in the agent or the parameters. */
public final class AgentTrials {

    private static final ResourceId TRIAL = new ResourceId("trial");
    private static final String META = "meta";
    private static final String PARAMS = "params";

    private final Session session;
    private final Function<String, AgentMetadata> metadata;

    public AgentTrials(Session session, Function<String, AgentMetadata> metadata) {
        this.session = session;
        this.metadata = metadata;
    }

    public void validate(Arguments arguments) {
        var candidate = candidate(arguments);
        var name = candidate.metadata().name();
        checkParameters(candidate);
        if (!name.isOcf()) {
            session.say(name + ": agents of class " + name.standard()
                    + " do not validate parameters; only their names and types were checked");
            return;
        }
        var answer = session.localAgents().subject(candidate).ask(AgentAction.VALIDATE_ALL);
        switch (answer) {
            case Answer.Ended(int status, _) when status == 0 ->
                session.say(name + ": the parameters are valid on this machine");
            case Answer.Ended(int status, _) when status == ExitCode.UNIMPLEMENTED.number() ->
                session.say(
                        name + " has no action validate-all; names and types of the parameters are valid");
            case Answer.Ended(int status, var said) -> throw Refusal.because(name + ": "
                    + (said.isEmpty() ? "it gives no reason" : said) + " (" + ExitCode.of(status).text()
                    + "; validate-all exited with " + status + ")");
            case Answer.None(var why) -> throw Refusal.because(name + ": " + why);
        }
    }

    public void test(Arguments arguments) {
        var candidate = candidate(arguments);
        if (candidate.metadata().name().standard().equals("stonith")) {
            throw Refusal.because("a test would switch nodes off; ask the device instead: "
                    + candidate.metadata().name().type() + " --action status ...");
        }
        checkParameters(candidate);
        run(candidate);
    }

    /** Tests an init script, given its name in /etc/init.d. */
    void checkScript(Arguments arguments) {
        var name = arguments.text(0);
        run(new ConfiguredAgent(metadata.apply(name.startsWith("lsb:") ? name : "lsb:" + name),
                new TreeMap<>(),
                new TreeMap<>()));
    }

    /** Refuses unknown and missing parameters, reporting all at once. */
    private void checkParameters(ConfiguredAgent candidate) {
        var agent = candidate.metadata();
        var params = new NvSet("", Score.ZERO, List.of(), candidate.parameters());
        var findings = PrimitiveCheck.check(
                new Primitive(TRIAL, agent.name(), List.of(params), List.of(), List.of()), agent);
        session.warn(withAgentName(agent, findings.warnings()));
        if (!findings.problems().isEmpty()) {
            throw Refusal.of(withAgentName(agent, findings.problems()));
        }
    }

    /** Names the agent in each problem, instead of the temporary primitive that the user never defined. */
    private static List<Problem> withAgentName(AgentMetadata agent, List<Problem> problems) {
        return problems.stream().map(problem -> new Problem(
                problem.path().replace("primitive " + TRIAL, agent.name().toString()), problem.message()))
                .toList();
    }

    private void run(ConfiguredAgent candidate) {
        var name = candidate.metadata().name();
        var findings = new ArrayList<TrialFinding>();
        session.say(name.toString());
        var subject = session.localAgents().subject(candidate);
        if (name.isOcf()) {
            show(Trial.described(candidate.metadata()), findings);
            show(Trial.validated(subject), findings);
        }
        boolean isScript = List.of("lsb", "service").contains(name.standard());
        Trial.run(isScript ? Contract.LSB : Contract.OCF,
                candidate.isPromotable() ? Roles.PROMOTED : Roles.STARTED,
                session.options().has(ShellOptions.Flag.FORCE) ? Manners.STOP_FIRST : Manners.LEAVE_ALONE,
                subject, finding -> show(finding, findings));
        long wrong = findings.stream().filter(finding -> finding.mark() == Mark.WRONG).count();
        if (wrong > 0) {
            throw Refusal.because(wrong + " of " + findings.size() + " steps failed");
        }
        session.say("nothing is wrong in " + findings.size() + " steps");
    }

    private void show(TrialFinding finding, List<TrialFinding> findings) {
        findings.add(finding);
        var traits = session.screen().traits();
        var paint = new Paint(traits.hasColours());
        var mark = switch (finding.mark()) {
            case RIGHT -> paint.as(Paint.Tone.GOOD, "ok   ");
            case ODD -> paint.as(Paint.Tone.WARNING, "odd  ");
            case WRONG -> paint.as(Paint.Tone.BAD, "WRONG");
        };
        session.sayPainted("  " + mark + "  " + finding.step());
        if (!finding.says().isEmpty()) {
            Wrapping.wrap("         ", finding.says(), traits.width()).forEach(session::say);
        }
    }

    /** Parses {@code AGENT [params] NAME=VALUE ... [meta NAME=VALUE ...]}, the syntax of a primitive. */
    private ConfiguredAgent candidate(Arguments arguments) {
        var parameters = new TreeMap<String, String>();
        var meta = new TreeMap<String, String>();
        SortedMap<String, String> into = parameters;
        var problems = new ArrayList<Problem>();
        for (var word : arguments.from(1)) {
            int equals = word.indexOf('=');
            if (word.equals(PARAMS) || word.equals(META)) {
                into = word.equals(META) ? meta : parameters;
            } else if (equals < 1) {
                problems.add(new Problem("", "'" + word + "' is not a parameter: write NAME=VALUE"));
            } else {
                into.put(word.substring(0, equals), word.substring(equals + 1));
            }
        }
        if (!problems.isEmpty()) {
            throw Refusal.of(problems);
        }
        return new ConfiguredAgent(metadata.apply(arguments.text(0)), parameters, meta);
    }
}
