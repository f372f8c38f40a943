package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code cibadmin}: queries and changes the CIB of the live cluster, or of the file in {@code CIB_file}. */
final class CibAdmin {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("query", "-Q").flag("create", "-C")
            .flag("modify", "-M").flag("replace", "-R").flag("delete", "-D").flag("delete-all", "-d")
            .flag("patch", "-P").flag("upgrade", "-u").flag("erase", "-E").flag("bump", "-B")
            .flag("allow-create", "-c").flag("no-children", "-n").flag("local", "-l")
            .flag("node-path", "-e")
            .flag("sync-call", "-s").flag("force", "-f").value("timeout", "-t").value("node", "-N")
            .value("user", "-U").value("xml-text", "-X").value("xml-file", "-x").flag("xml-pipe", "-p")
            .value("scope", "-o", "--obj_type").value("xpath", "-A");

    /** The sections that {@code --scope} can name. */
    private static final List<String> SECTIONS = List.of("configuration", "nodes", "resources", "constraints",
            "crm_config", "rsc_defaults", "op_defaults", "acls", "fencing-topology", "tags", "alerts",
            "status");

    private final Given given;
    private final Files files;

    private CibAdmin(Given given, Files files) {
        this.given = given;
        this.files = files;
    }

    static ToolStep run(Given given, Files files) {
        return new CibAdmin(given, files).step();
    }

    private ToolStep step() {
        var what = given.oneOf("query", "create", "modify", "replace", "delete", "delete-all", "patch",
                "upgrade", "erase", "bump");
        if (!given.has(what)) {
            throw new Refused(CrmExit.USAGE, "one of -Q, -C, -M, -R, -D, -P is missing");
        }
        var root = files.cibOrLive().root();
        return switch (what) {
            case "query" -> query(root);
            case "create" -> files.change(root, create(root, input()));
            case "modify" -> files.change(root, modify(root, input()));
            case "replace" -> files.change(root, replace(root, input()));
            case "delete", "delete-all" -> files.change(root, delete(root, what.equals("delete-all")));
            case "patch" -> files.change(root, CibPatch.apply(root, input()));
            case "upgrade" -> ToolStep.Says.NOTHING; // The CIB always has the newest schema.
            case "erase" ->
                throw new Refused(CrmExit.NOT_IMPLEMENTED, "that is done by: crm configure erase");
            default -> throw new Refused(CrmExit.NOT_IMPLEMENTED, "--" + what + " is not supported");
        };
    }

    // ----- queries

    private ToolStep query(Element root) {
        var found = given.has("xpath") ? selected(root) : List.of(scope(root));
        if (found.isEmpty()) {
            throw new Refused(CrmExit.NO_SUCH, "nothing there matches " + given.needed("xpath"));
        }
        if (given.has("node-path") && given.has("xpath")) {
            return new ToolStep.Says(CrmExit.OK,
                    MonitorText.text(found.stream().map(way -> xpath(root, way)).toList()), "");
        }
        var elements = found.stream().map(way -> Tree.at(root, way))
                .map(element -> given.has("no-children") ? element.withChildren(List.of()) : element)
                .toList();
        return new ToolStep.Says(CrmExit.OK, ElementText.indented(elements.size() == 1
                ? elements.getFirst()
                : Element.of("xpath-query").withChildren(elements)), "");
    }

    private static String xpath(Element root, List<Integer> way) {
        return IntStream.rangeClosed(0, way.size()).mapToObj(depth -> Tree.at(root, way.subList(0, depth)))
                .map(step -> "/" + step.name() + (step.id().isEmpty() ? "" : "[@id='" + step.id() + "']"))
                .collect(Collectors.joining());
    }

    private List<List<Integer>> selected(Element root) {
        return files.select(root, given.needed("xpath"));
    }

    /** The path to the section of {@code --scope}; by default the whole CIB. */
    private List<Integer> scope(Element root) {
        var name = given.text("scope").orElse("cib");
        if (!name.equals("cib") && !SECTIONS.contains(name)) {
            throw new Refused(CrmExit.USAGE, "there is no section '" + name + "'"
                    + org.quorate.model.text.Suggestion.hint(name, SECTIONS));
        }
        return Tree.find(root, element -> element.is(name)).orElseThrow(
                () -> new Refused(CrmExit.NO_SUCH, "there is no section " + name + " in it"));
    }

    // ----- changing

    private Element input() {
        if (given.has("xml-text")) {
            return files.read("--xml-text", given.needed("xml-text"));
        }
        var path = given.has("xml-pipe") ? Invocation.INPUT : given.needed("xml-file");
        return files.read(given.has("xml-pipe") ? "the standard input" : path, files.text(path));
    }

    private Element create(Element root, Element input) {
        var way = scope(root);
        var section = Tree.at(root, way);
        if (section.is("cib") || section.is("configuration")) {
            throw new Refused(CrmExit.USAGE, "specify where to create it, such as: -o constraints");
        }
        var wanted = input.is(section.name()) ? input.children() : List.of(input);
        for (var element : wanted) {
            if (Tree.find(section, other -> Tree.isSame(other, element)).isPresent()) {
                throw new Refused(CrmExit.EXISTS,
                        "there is a " + element.name() + " '" + element.id() + "' already");
            }
        }
        var children = new ArrayList<>(section.children());
        children.addAll(wanted);
        return Tree.changed(root, way, _ -> section.withChildren(children));
    }

    /** With {@code --allow-create} and a named section, a missing element is created. */
    private Element modify(Element root, Element input) {
        var found = find(root, input);
        if (found.isEmpty() && given.has("allow-create")) {
            return create(root, input);
        }
        return Tree.changed(root, found.orElseThrow(() -> isMissing(input)),
                known -> Tree.merged(known, input));
    }

    /** Of a whole CIB only the section of {@code --scope} is taken, by default the configuration. */
    private Element replace(Element root, Element whole) {
        var section = given.text("scope").orElse("configuration");
        var input = whole.is("cib")
                ? whole.tree().filter(element -> element.is(section)).findFirst()
                        .orElseThrow(() -> new Refused(CrmExit.DATA, "the input has no section " + section))
                : whole;
        return Tree.changed(root, find(root, input).orElseThrow(() -> isMissing(input)), _ -> input);
    }

    private Optional<List<Integer>> find(Element root, Element input) {
        var scope = scope(root);
        return Tree.find(Tree.at(root, scope), element -> Tree.isSame(element, input)
                || (element.is(input.name()) && SECTIONS.contains(input.name()))).map(way -> {
                    var whole = new ArrayList<>(scope);
                    whole.addAll(way);
                    return whole;
                });
    }

    private static Refused isMissing(Element input) {
        return new Refused(CrmExit.NO_SUCH,
                "there is no " + input.name() + (input.id().isEmpty() ? "" : " '" + input.id() + "'"));
    }

    /** Deleting a missing element succeeds. */
    private Element delete(Element root, boolean isAll) {
        if (given.has("xpath")) {
            var ways = selected(root);
            var changed = root;
            // Delete the last first, so that the other paths stay valid.
            for (var way : isAll ? ways.reversed() : ways.subList(0, Math.min(1, ways.size()))) {
                changed = Tree.without(changed, way);
            }
            return changed;
        }
        var input = input();
        var scope = scope(root);
        return Tree.changed(root, scope, section -> Tree.find(section, element -> Tree.isLike(element, input))
                .filter(way -> !way.isEmpty()).map(way -> Tree.without(section, way)).orElse(section));
    }
}
