package org.quorate.crmsh.commands.session;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.codec.ChangeReplies.EditAccepted;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.Redaction;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.display.Paint;
import org.quorate.language.AgentKnowledge;
import org.quorate.model.Limits;
import org.quorate.model.Problem;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.text.Printable;
import org.quorate.status.ClusterStatus;

/** The context that all commands share: the screen, the options and the daemon. Not thread-safe. */
public final class Session implements AutoCloseable {

    /** The rest of a sentence on typed or piped text that cannot be decoded. */
    public static final String NOT_UTF_8 = "is not UTF-8; set the terminal to UTF-8, or convert a file: "
            + "iconv -f WINDOWS-1252 -t UTF-8 FILE";

    private final Screen screen;
    private ShellOptions options;
    private final Map<String, String> environment;
    private final DaemonPlace place;
    private final ApiCalls api;
    private Optional<Path> cibFile;
    private Optional<String> shadow = Optional.empty();
    /** Cached, because checking for each line takes longer than printing it. */
    private final boolean isTerminal;
    private final boolean hasColours;
    private final AgentKnowledge agents;
    private String line = "";
    private Optional<NewFailures> newFailures = Optional.empty();
    private final Supplier<LocalAgents> machine;
    private @Nullable LocalAgents local;

    public Session(Screen screen, ShellOptions options, DaemonPlace place) {
        this(screen, options, place, () -> LocalAgents.ofThisMachine(place.run()));
    }

    public Session(Screen screen, ShellOptions options, DaemonPlace place, Supplier<LocalAgents> machine) {
        this(screen, options, place, machine, System.getenv());
    }

    public Session(Screen screen, ShellOptions options, DaemonPlace place, Supplier<LocalAgents> machine,
            Map<String, String> environment) {
        this.environment = environment;
        this.machine = machine;
        this.screen = screen;
        this.options = options;
        this.place = place;
        var cluster = Api.at(place);
        this.api = new ApiCalls(place, cluster);
        this.cibFile = place.cib();
        this.agents = new DaemonAgents(cluster);
        this.isTerminal = screen.traits().isTerminal();
        this.hasColours = screen.traits().hasColours();
    }

    /** Directs all further commands to a shadow CIB. */
    public void workOn(String name, Path file) {
        api.useFile(file);
        shadow = Optional.of(name);
        cibFile = Optional.of(file);
    }

    /** Directs all further commands to the cluster. */
    public void workOnCluster() {
        cibFile = place.cib();
        api.useCluster();
        shadow = Optional.empty();
    }

    /** The shadow CIB in use. */
    public Optional<String> shadow() {
        return shadow;
    }

    /** The shadow CIB or {@code CIB_file} that commands work on; empty for the cluster. */
    Optional<Path> cibFile() {
        return cibFile;
    }

    public boolean isOnFile() {
        return cibFile.isPresent();
    }

    /** The environment of the shell and of the programs that it starts. */
    public Map<String, String> environment() {
        return environment;
    }

    public UserPreferences preferences() {
        return options.preferences();
    }

    public void prefer(UserPreferences changed) {
        options = options.withPreferences(changed);
    }

    public Screen screen() {
        return screen;
    }

    public ShellOptions options() {
        return options;
    }

    public DaemonPlace place() {
        return place;
    }

    public AgentKnowledge agents() {
        return agents;
    }

    /** The agents that this machine has, whether or not a daemon runs. */
    public LocalAgents localAgents() {
        if (local == null) {
            try {
                local = machine.get();
                options.socketFile().ifPresent(local::reach);
            } catch (UncheckedIOException e) {
                throw Refusal.because(String.valueOf(e.getMessage()));
            }
        }
        return local;
    }

    /** Prints text: without control codes on a terminal, and unchanged to a pipe. */
    public void say(String text) {
        screen.line(isTerminal ? Printable.text(text) : text);
    }

    /** Prints coloured text ({@link Paint}) that has no other control codes. */
    public void sayPainted(String text) {
        screen.line(preferences().hasOutput("plain") ? OutputStyle.plain(text) : text);
    }

    /** Prints a value so that a program reads it unchanged and a terminal shows it safely. */
    public void say(Json value) {
        screen.line(value.line());
    }

    /**
     * Prints lines, or with {@code --json} an object that has them as a list. Either way a terminal gets no
     * secret.
     */
    public void sayLines(Arguments arguments, String field, List<String> lines) {
        if (arguments.wantsJson()) {
            sayHiding(Json.object().put(field, Json.texts(lines)).done());
        } else {
            lines.forEach(this::sayConfiguration);
        }
    }

    /** Prints a text, or with {@code --json} an object that has it. */
    public void sayValue(Arguments arguments, String field, String text) {
        if (arguments.wantsJson()) {
            say(field, Json.text(text));
        } else {
            say(text);
        }
    }

    /** Prints JSON that may hold parts of the configuration, as {@link #sayConfiguration} prints text. */
    public void sayHiding(Json value) {
        say(isTerminal ? new Redaction(_ -> false).of(value) : value);
    }

    /** Prints a JSON object with one field. */
    public void say(String field, Json value) {
        say(Json.object().put(field, value).done());
    }

    /**
     * Prints part of the configuration. Secrets are hidden on a terminal; a pipe gets them, as it may be a
     * backup.
     */
    public void sayConfiguration(String configuration) {
        var text = isTerminal ? Secrets.inText(configuration) : configuration;
        if (preferences().hasOutput("uppercase")) {
            var painted = OutputStyle.withUpperCaseKeywords(Highlight.of(text));
            sayPainted(hasColours ? painted : OutputStyle.plain(painted));
        } else if (hasColours) {
            sayPainted(Highlight.of(text));
        } else {
            say(text);
        }
    }

    public void warn(List<Problem> warnings) {
        warnings.stream().limit(Limits.ERRORS).forEach(warning -> screen.errorLine("warning: " + warning));
        if (warnings.size() > Limits.ERRORS) {
            screen.errorLine("warning: and " + (warnings.size() - Limits.ERRORS) + " more");
        }
    }

    /**
     * Records the command line as the default commit message. With {@code -w}, also records the failures that
     * already exist.
     */
    public void startLine(String typed) {
        line = typed;
        if (options.has(ShellOptions.Flag.WAIT) && newFailures.isEmpty()) {
            newFailures = Optional.of(NewFailures.beginning(this));
        }
    }

    /** Asks for a value without showing it, or reads a line of standard input. Empty at the input's end. */
    public Optional<String> askSecret(String question) {
        var typed = screen.askSecret(question);
        if (typed.filter(Printable::hasLostBytes).isPresent()) {
            throw Refusal.usage("that input " + NOT_UTF_8);
        }
        // A byte order mark comes with a file, and cannot be typed.
        return typed.map(text -> text.replace("\uFEFF", ""));
    }

    /** Asks the user yes or no, unless a command-line option gives the answer. */
    public boolean confirms(String question) {
        if (options.has(ShellOptions.Flag.FORCE)) {
            return true;
        }
        if (options.has(ShellOptions.Flag.NO)) {
            return false;
        }
        if (!screen.traits().hasKeyboard()) {
            return true;
        }
        return screen.ask(question + " (y/n) ").map(answer -> answer.strip().startsWith("y")).orElse(false);
    }

    /**
     * Whether commands come from a user at the prompt, who can be asked to confirm.
     */
    public boolean isAtPrompt() {
        return options.has(ShellOptions.Flag.PROMPT) && !options.has(ShellOptions.Flag.FORCE);
    }

    /** Returns the status of the running cluster. Refuses if the shell works on a CIB file. */
    public ClusterStatus clusterStatus() {
        return clusterStatusJson().as(ClusterStatus.class);
    }

    /** The status of the cluster, or what a CIB file says of it. */
    public ClusterStatus status() {
        return get("/v1/status").as(ClusterStatus.class);
    }

    /** The status, if the daemon answers in time. */
    public Optional<ClusterStatus> status(Duration limit) {
        return api.tryGet("/v1/status", limit) instanceof CallResult.Done(var status)
                ? Optional.of(status.as(ClusterStatus.class))
                : Optional.empty();
    }

    /** The daemon's reply as it came, for {@code --json}. */
    public JsonAt clusterStatusJson() {
        requireCluster();
        return get("/v1/status");
    }

    /** The status as soon as it has changed, and at the latest after a second. */
    public ClusterStatus nextStatus(ClusterStatus known) {
        return get("/v1/status?since=" + known.source().revision() + "&limit=1s").as(ClusterStatus.class);
    }

    public void requireCluster() {
        if (cibFile.isPresent()) {
            throw Refusal.because("this needs a running cluster, and the shell works on " + cibFile.get());
        }
    }

    public ApiCalls api() {
        return api;
    }

    /** Sends a GET request and returns the body. {@link #api} has the other kinds of call. */
    public JsonAt get(String pathAndQuery) {
        return api.get(pathAndQuery);
    }

    /** Commits edits immediately, without a version check, and prints the cluster's warnings. */
    public void edit(List<ConfigurationEdit> edits) {
        edit(edits, Json.object());
    }

    /** Commits edits only if the configuration still has that version. */
    public void edit(List<ConfigurationEdit> edits, long baseVersion) {
        edit(edits, Json.object().put("baseVersion", baseVersion));
    }

    private void edit(List<ConfigurationEdit> edits, Json.Fields fields) {
        var reply = api.post("/v1/edit", fields.put("message", message())
                .putUnlessEmpty("force", Json.of(options.has(ShellOptions.Flag.FORCE)))
                .put("edits", org.quorate.codec.ConfigurationJson.editsJson(edits)));
        committed(reply);
    }

    /** Prints the warnings and notes with which the cluster has accepted a change. */
    public void committed(JsonAt reply) {
        var edited = reply.as(EditAccepted.class);
        warn(edited.warnings());
        edited.notes().forEach(note -> screen.errorLine("note: " + note));
    }

    public String message() {
        return options.message().isEmpty() ? line : options.message();
    }

    /** With {@code -w}, waits until the cluster has settled. Refuses if a new failure was not recovered. */
    public void waitIfAsked() {
        var failed = waitAndListFailures();
        if (!failed.isEmpty()) {
            throw Refusal.of(failed);
        }
    }

    /** Like {@link #waitIfAsked}, but returns the unrecovered failures instead of refusing. */
    public List<Problem> waitAndListFailures() {
        if (options.has(ShellOptions.Flag.WAIT)) {
            api.waitUntil("settled", options.limit());
            var done = newFailures;
            newFailures = Optional.empty();
            return done.map(NewFailures::problems).orElse(List.of());
        }
        return List.of();
    }

    @Override
    public void close() {
        if (local != null) {
            local.close();
        }
        api.close();
    }
}
