package org.quorate.crmsh.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.OldSchema;
import org.quorate.cib.SchemaWarnings;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.codec.ChangeReplies.EditAccepted;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.codec.ChangeReplies.Version;
import org.quorate.codec.CibXml;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.QueryReplies.WaitEnd;
import org.quorate.codec.QueryReplies.Waited;
import org.quorate.codec.SavedFile;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.model.validation.Validation;
import org.quorate.status.ClusterStatus;

/**
 * Serves the API from the CIB file that {@code CIB_file} names. Calls that need a running cluster are
 * refused.
 */
final class CibFile implements Api {

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int INVALID = 422;
    private static final String EPOCH = "epoch";

    private final Path file;

    CibFile(Path file) {
        this.file = file;
    }

    /** The file cannot be read or written. */
    private static final class Unusable extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final String why;

        Unusable(String why) {
            super(why);
            this.why = why;
        }
    }

    @Override
    public CallResult get(String pathAndQuery, Duration limit) {
        return answered(() -> switch (pathAndQuery.replaceFirst("\\?.*", "")) {
            case "/v1/cib" -> {
                var cib = read();
                yield new CallResult.Done(
                        JsonAt.root(Json.object().putAll((Json.Obj) Json.mapped(new Version(version(cib))))
                                .put("configuration",
                                        ConfigurationJson
                                                .json(ConfigurationReader.configuration(cib.configuration())))
                                .done()));
            }
            case "/v1/status" ->
                done(ClusterStatus.ofFile(ConfigurationReader.configuration(read().configuration())));
            case "/v1/wait" -> done(new Waited(WaitEnd.HOLDS, 0, List.of()));
            default -> needsCluster();
        });
    }

    @Override
    public CallResult post(String path, Json body, Duration limit) {
        return answered(() -> switch (path) {
            case "/v1/edit" -> edit(JsonAt.root(body));
            case "/v1/verify" -> verify(JsonAt.root(body));
            default -> needsCluster();
        });
    }

    private interface Question {

        CallResult answer();
    }

    private CallResult answered(Question question) {
        try {
            return question.answer();
        } catch (Unusable e) {
            return new CallResult.Refused(NOT_FOUND, List.of(new Problem(file.toString(), e.why)));
        } catch (CodecException e) {
            return new CallResult.Refused(INVALID, List.of(
                    new Problem(file + (e.where().isEmpty() ? "" : " " + e.where()), e.what())));
        }
    }

    private static CallResult done(Record reply) {
        return new CallResult.Done(JsonAt.root(Json.mapped(reply)));
    }

    private CallResult needsCluster() {
        return new CallResult.Refused(NOT_FOUND, List.of(new Problem("",
                "this needs a running cluster, and CIB_file names " + file + " in its place")));
    }

    // ----- the file

    private Cib read() {
        try {
            var element = CibXml.readElement(SavedFile.of(Files.readAllBytes(file)).bytes());
            if (!element.is("cib")) {
                throw new Unusable("expected <cib>, not <" + element.name() + ">");
            }
            return OldSchema.upgraded(new Cib(element));
        } catch (NoSuchFileException e) {
            throw new Unusable("there is no such file; CIB_file names it");
        } catch (IOException e) {
            throw new Unusable("cannot be read: " + e.getMessage());
        }
    }

    private static long version(Cib cib) {
        var epoch = cib.root().attribute(EPOCH, "0");
        return epoch.matches("\\d{1,18}") ? Long.parseLong(epoch) : 0;
    }

    private CallResult edit(JsonAt body) {
        var cib = read();
        long base = body.whole("baseVersion", -1);
        if (base >= 0 && base != version(cib)) {
            return new CallResult.Refused(CONFLICT, List.of(new Problem(file.toString(),
                    "was changed by someone else meanwhile")));
        }
        return switch (ConfigurationEdits.apply(ConfigurationReader.configuration(cib.configuration()),
                ConfigurationJson.edits(body.field("edits")))) {
            case EditResult.Impossible(var problems) -> new CallResult.Refused(INVALID, problems);
            case EditResult.Edited(var changed) -> {
                var problems = Validation.problems(changed);
                if (!problems.isEmpty() && !(body.flag("force", false) && canHold(changed))) {
                    yield new CallResult.Refused(INVALID, problems);
                }
                write(cib, changed);
                var warnings = new ArrayList<>(problems);
                warnings.addAll(SchemaWarnings.of(changed));
                yield done(new EditAccepted(version(cib) + 1, Committed.NOTHING, warnings, List.of()));
            }
        };
    }

    /** Whether XML can express the configuration: ids are unique, and each member is in one container. */
    private static boolean canHold(Configuration configuration) {
        var members = configuration.resources().stream().flatMap(one -> one.members().stream()).toList();
        return Set.copyOf(members).size() == members.size()
                && configuration.constraints().stream()
                        .allMatch(one -> configuration.resource(one.id()).isEmpty())
                && members(configuration).equals(
                        members(ConfigurationReader.configuration(ConfigurationCib.element(configuration))));
    }

    private static Set<Map.Entry<ResourceId, List<ResourceId>>> members(Configuration configuration) {
        return configuration.resources().stream().map(one -> Map.entry(one.id(), one.members()))
                .collect(Collectors.toSet());
    }

    private CallResult verify(JsonAt body) {
        var now = ConfigurationReader.configuration(read().configuration());
        var problems = new ArrayList<Problem>();
        if (body.has("edits")) {
            switch (ConfigurationEdits.apply(now, ConfigurationJson.edits(body.field("edits")))) {
                case EditResult.Impossible(var why) -> problems.addAll(why);
                case EditResult.Edited(var changed) -> problems.addAll(Validation.problems(changed));
            }
        } else {
            problems.addAll(Validation.problems(now));
        }
        return done(new Verified(problems, List.of()));
    }

    /** Replaces only the configuration, and increments the CIB's version number. */
    private void write(Cib cib, Configuration changed) {
        var children = new ArrayList<Element>();
        children.add(ConfigurationCib.element(changed));
        cib.root().children().stream().filter(child -> !child.is("configuration"))
                // An empty status section makes crm_verify warn that every node is unclean.
                .filter(child -> !child.equals(Element.of("status")))
                .forEach(children::add);
        var root = cib.root().with(EPOCH, Long.toString(version(cib) + 1)).with("num_updates", "0")
                .with("admin_epoch", cib.root().attribute("admin_epoch", "0")).withChildren(children);
        var target = file.toAbsolutePath();
        try {
            var next = Files.createTempFile(target.getParent(), ".cib", "",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try {
                Files.writeString(next, CibXml.write(root));
                Files.setPosixFilePermissions(next, Files.getPosixFilePermissions(target));
                Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(next);
            }
        } catch (IOException e) {
            throw new Unusable("cannot be written: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
