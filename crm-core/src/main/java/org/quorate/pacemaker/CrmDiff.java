package org.quorate.pacemaker;

import org.quorate.cib.Cib;
import org.quorate.cib.ElementText;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code crm_diff}: creates a patch for {@code cibadmin --patch}. */
final class CrmDiff {

    static final OptionParser OPTIONS = CommonOptions.parser().value("original", "-o")
            .value("original-string", "-O")
            .value("new", "-n").value("new-string", "-N").flag("cib", "-c").flag("no-version", "-u")
            .value("patch", "-p").flag("stdin", "-s");

    private CrmDiff() {}

    /** Exits with 1 if there is a difference, as {@code diff} does. */
    static ToolStep run(Given given, Files files) {
        if (given.has("patch")) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED, "--patch is not supported; cibadmin --patch is");
        }
        var difference = CibPatch.between(cib(given, files, "original"), cib(given, files, "new"));
        return difference.children().size() == 1
                ? ToolStep.Says.NOTHING
                : new ToolStep.Says(CrmExit.ERROR, ElementText.indented(given.has("no-version")
                        ? difference.withChildren(difference.children("change"))
                        : difference), "");
    }

    private static Cib cib(Given given, Files files, String name) {
        return given.has(name + "-string")
                ? new Cib(files.read("--" + name + "-string", given.needed(name + "-string")))
                : files.cib(given.needed(name));
    }
}
