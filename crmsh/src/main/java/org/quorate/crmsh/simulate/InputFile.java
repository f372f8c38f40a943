package org.quorate.crmsh.simulate;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.OldSchema;
import org.quorate.cib.OptionNames;
import org.quorate.codec.CibXml;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.SavedFile;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.ProblemLocator;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.validation.Validation;

/**
 * Reads a CIB from a file. The file holds XML with a status, or a configuration in JSON or the crm language.
 * Without a status, all nodes are members and run nothing.
 */
public final class InputFile {

    private InputFile() {}

    /** Thrown if a file cannot be simulated. */
    public static final class Unreadable extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient List<Problem> problems;

        Unreadable(List<Problem> problems) {
            super(String.valueOf(problems), null, false, false);
            this.problems = List.copyOf(problems);
        }

        public List<Problem> problems() {
            return problems;
        }
    }

    /**
     * Parses a file's content as a CIB.
     *
     * @param name the file name
     * @throws Unreadable with all problems in the file
     */
    public static Cib read(String name, byte[] bytes) {
        try {
            var saved = SavedFile.of(bytes);
            if (!saved.problems().isEmpty()) {
                throw new Unreadable(saved.problems());
            }
            if (saved.text().isBlank()) {
                throw new Unreadable(List.of(new Problem(name, "the file is empty")));
            }
            return switch (kind(name.toLowerCase(Locale.ROOT), saved)) {
                case JSON -> started(json(saved.bytes()));
                case LINES -> started(crm(saved.text()));
                case XML -> OldSchema.upgraded(CibXml.read(saved.bytes()));
            };
        } catch (CodecException e) {
            throw new Unreadable(
                    List.of(new Problem(name + (e.where().isEmpty() ? "" : ": " + e.where()), e.what())));
        }
    }

    /** Detects the format. The file extension decides if the content looks like neither XML nor JSON. */
    private static SavedFile.Kind kind(String name, SavedFile saved) {
        if (saved.kind() == SavedFile.Kind.LINES && name.endsWith(".json")) {
            return SavedFile.Kind.JSON;
        }
        return saved.kind() == SavedFile.Kind.LINES && name.endsWith(".xml")
                ? SavedFile.Kind.XML
                : saved.kind();
    }

    private static Configuration crm(String text) {
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE);
        var problems = new ArrayList<>(parsed.problems());
        if (problems.isEmpty()) {
            var places = ProblemLocator.of(text);
            Validation.problems(parsed.configuration()).forEach(one -> problems.add(places.locate(one)));
        }
        if (!problems.isEmpty()) {
            throw new Unreadable(ProblemLocator.inOrder(problems));
        }
        return parsed.configuration();
    }

    private static Configuration json(byte[] bytes) {
        var root = JsonAt.root(Json.read(bytes));
        var configuration = ConfigurationJson.configuration(
                root.has("configuration") ? root.field("configuration") : root);
        var problems = Validation.problems(configuration);
        if (!problems.isEmpty()) {
            throw new Unreadable(problems);
        }
        return configuration;
    }

    /** Warnings about unknown options and unknown nodes. */
    public static List<Problem> warnings(Cib cib) {
        var nodes = new TreeSet<NodeName>();
        cib.nodeStates().stream().map(state -> state.attribute("uname", state.id())).filter(NodeName::isValid)
                .forEach(name -> nodes.add(new NodeName(name)));
        boolean areOptionsKnown = OptionNames.areAllKnown(cib.configuration());
        boolean areNodesKnown = areNodesKnown(cib.configuration(),
                nodes.stream().map(NodeName::value).collect(Collectors.toSet()));
        if (areOptionsKnown && areNodesKnown) {
            return List.of();
        }
        var configuration = ConfigurationReader.configuration(cib.configuration());
        var warnings = new ArrayList<>(Validation.unknownNodes(configuration, nodes));
        if (!areOptionsKnown) {
            warnings.addAll(Validation.unknownOptions(configuration));
        }
        return List.copyOf(warnings);
    }

    /** A quick check on the XML alone; false means that a full check is needed. */
    private static boolean areNodesKnown(Element element, Set<String> nodes) {
        var named = element.attribute(element.is("fencing-level") ? "target" : "node").or(
                () -> element.attribute("value")
                        .filter(_ -> element.attribute("attribute", "").equals("#uname")));
        boolean isKnown = named.isEmpty() || nodes.contains(named.get());
        for (var child : isKnown ? element.children() : List.<Element>of()) {
            isKnown &= areNodesKnown(child, nodes);
        }
        return isKnown;
    }

    private static Cib started(Configuration configuration) {
        if (configuration.nodes().isEmpty()) {
            throw new Unreadable(
                    List.of(new Problem("nodes", "there is none: name each with a line 'node NAME'")));
        }
        return AssumedStatus.allMembers(ConfigurationCib.element(configuration));
    }
}
