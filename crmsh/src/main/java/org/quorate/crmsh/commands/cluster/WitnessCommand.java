package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.codec.ClusterReplies.WitnessRemoved;
import org.quorate.codec.ClusterReplies.WitnessShown;
import org.quorate.codec.ClusterReplies.WitnessedNode;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code cluster witness}: adds, shows or removes the disk or object by which nodes fence each other. */
record WitnessCommand(Session session) {

    private static final String PATH = "/v1/cluster/witness";
    /** Each node has 24 s for each step of its trial, and usually needs less than one. */
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String METADATA_SERVICE = "http://169.254.169.254";
    /** The parameter that each option sets. */
    private static final Map<String, String> PARAMETERS = Map.of("endpoint", "endpoint", "region",
            "region", "access-key", "access_key", "identity-endpoint", "identity", "client-id",
            "client_id", "proxy", "proxy", "ca-file", "ca_file");

    ShellCommand command() {
        return ShellCommand.of("witness", "add <disk> ...|add <url> [<option> ...]|status|remove",
                ShellCommand.Arity.atLeast(1), this::run).withJson();
    }

    private void run(Arguments arguments) {
        var verb = arguments.choice(0, "add", "status", "remove");
        if (!verb.equals("add") && arguments.size() > 1) {
            throw Refusal.usage("witness " + verb + ": takes nothing more, got '" + arguments.text(1) + "'");
        }
        session.requireCluster();
        var said = switch (verb) {
            case "add" -> add(arguments);
            case "remove" -> remove();
            default -> session.get(PATH);
        };
        if (arguments.wantsJson()) {
            session.say(said.value());
        } else {
            (verb.equals("remove")
                    ? removed(said.as(WitnessRemoved.class))
                    : described(said.as(WitnessShown.class), verb.equals("add"))).forEach(session::say);
        }
        if (!verb.equals("remove") && !isSound(said.as(WitnessShown.class))) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }

    private static boolean isSound(WitnessShown witness) {
        return witness.isQuorate() && witness.nodes().stream().allMatch(node -> node.trouble().isEmpty());
    }

    private JsonAt add(Arguments arguments) {
        var known = new OptionParser().flag("force").flag("identity");
        PARAMETERS.keySet().forEach(known::value);
        var options = arguments.options(known);
        var parameters = parameters(options);
        confirm("Each node arms its watchdog.");
        // crm --force only answers questions. Destroying data takes the command's own option.
        return session.api()
                .accept(session.api().tryPost(PATH + "/add", Json.object()
                        .put("parameters", Json.texts(parameters)).put("force", options.has("force")),
                        LIMIT));
    }

    private Map<String, String> parameters(Given options) {
        var places = options.words().subList(1, options.words().size());
        var parameters = new TreeMap<String, String>();
        if (options.has("identity")) {
            parameters.put("identity", METADATA_SERVICE);
        }
        PARAMETERS.forEach(
                (option, name) -> options.text(option).ifPresent(value -> parameters.put(name, value)));
        if (!places.isEmpty() && places.stream().allMatch(place -> place.startsWith("/"))) {
            if (!parameters.isEmpty()) {
                throw Refusal.usage("witness add: a disk takes no option but --force");
            }
            return Map.of("devices", String.join(",", places));
        }
        if (places.size() != 1 || !places.getFirst().contains("://")) {
            throw Refusal.usage("witness add: expected /dev/disk/by-id/..., "
                    + "https://ACCOUNT.blob.core.windows.net/CONTAINER or s3://BUCKET");
        }
        parameters.put("url", places.getFirst());
        if (!parameters.containsKey("identity")) {
            boolean isS3 = places.getFirst().startsWith("s3:");
            if (isS3) {
                parameters.computeIfAbsent("access_key",
                        _ -> credential("AWS_ACCESS_KEY_ID", "access key id"));
            }
            parameters.put("secret",
                    isS3
                            ? credential("AWS_SECRET_ACCESS_KEY", "secret access key")
                            : credential("AZURE_STORAGE_KEY", "key of the storage account"));
        }
        return Collections.unmodifiableMap(parameters);
    }

    /** No option takes a key, because it would appear in the process list and the history. */
    private String credential(String variable, String words) {
        return Optional.ofNullable(session.environment().get(variable))
                .or(() -> session.askSecret(words + ": ")).map(String::strip)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> Refusal.usage(
                        "witness add: type the " + words + ", set " + variable + ", or use --identity"));
    }

    private JsonAt remove() {
        confirm("Without another fence device, a pair's data then waits "
                + "for an operator when a node dies.");
        return session.api().accept(session.api().tryPost(PATH + "/remove", Json.object(), LIMIT));
    }

    private void confirm(String consequence) {
        if (session.isAtPrompt() && !session.confirms(consequence + " Go on?")) {
            throw Refusal.because("nothing was done");
        }
    }

    private static List<String> removed(WitnessRemoved said) {
        var lines = new ArrayList<>(List.of(said.isUnnecessary()
                ? "the cluster has no witness"
                : "the witness is removed; see what the cluster survives now: crm survive"));
        said.submitted().forEach(
                node -> lines.add(node + " has not withdrawn from the witness yet, so keep the disk or "
                        + "object available until it has"));
        return lines;
    }

    private static List<String> described(WitnessShown said, boolean isNew) {
        if (said.place().isEmpty()) {
            return List.of("the cluster has no witness; see: crm help cluster witness");
        }
        var lines = new ArrayList<>(List.of("witness: " + said.place().get()));
        if (!said.isQuorate()) {
            lines.add("this node has no quorum, so the following may be out of date");
        }
        var nodes = said.nodes();
        nodes.forEach(node -> lines.add("  " + node.node() + ": " + standing(node)));
        if (isNew && nodes.stream().allMatch(node -> node.submitted() && node.trouble().isEmpty())) {
            lines.addAll(List.of(
                    "The data now survives the loss of one node, of the network "
                            + "between the nodes, or of the witness.",
                    "Limit: a node that loses both the cluster and the witness for "
                            + seconds(nodes.stream().flatMap(node -> node.outlasts().stream())
                                    .min(Duration::compareTo).orElseThrow())
                            + " is reset. If the whole network fails, that happens to every node. Reach "
                            + "the witness by "
                            + "another path, or set a longer grace.",
                    "Limit: a hypervisor that pauses a machine pauses its watchdog too. So on virtual "
                            + "machines, data needs meta isolation=watchdog, which states that they are "
                            + "never paused.",
                    "Prove it with: crm drill fence NODE"));
        }
        return List.copyOf(lines);
    }

    private static String standing(WitnessedNode node) {
        if (!node.isOnline()) {
            return "is offline";
        }
        if (!node.trouble().isEmpty()) {
            return node.trouble();
        }
        return node.submitted()
                ? "has submitted; it is taken over " + seconds(node.fencedAfter().orElseThrow())
                        + " after it falls silent"
                : "has not submitted to the witness, so the witness cannot fence it. Either the node is "
                        + "alone, leaving or in maintenance, or it is a virtual machine with a fence device, "
                        + "or the witness is stopped or missing from its fencing levels";
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
