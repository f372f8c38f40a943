package org.quorate.pacemaker;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.model.Configuration;
import org.quorate.model.edit.Difference;
import org.quorate.model.text.LeadingNumber;

/** Gives a command the contents of the caller's files. */
record Files(Invocation call, LocalCluster cluster, Surroundings around) {

    /** Thrown if the command needs a file that the caller has not sent yet. */
    static final class Wanted extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final String path;

        Wanted(String path) {
            super(path, null, false, false);
            this.path = path;
        }

        String path() {
            return path;
        }
    }

    /** The content. Throws {@link Wanted} if the caller has not sent it yet. */
    String text(String path) {
        var content = call.files().get(path);
        if (content == null) {
            throw new Wanted(path);
        }
        return content;
    }

    /** The caller's time zone. */
    ZoneId zone() {
        try {
            return call.variable("TZ").map(ZoneId::of).orElse(around.zone());
        } catch (DateTimeException e) {
            return around.zone();
        }
    }

    Element read(String where, String text) {
        try {
            return around.xml().read(text);
        } catch (Xml.Unreadable e) {
            throw new Refused(CrmExit.DATA, where + ": " + e.getMessage());
        }
    }

    List<List<Integer>> select(Element root, String xpath) {
        try {
            return around.xml().select(root, xpath);
        } catch (Xml.Unreadable e) {
            throw new Refused(CrmExit.USAGE, "--xpath: " + e.getMessage());
        }
    }

    /** The file that replaces the live cluster, if {@code CIB_file} is set. */
    Optional<String> cibFile() {
        return call.variable("CIB_file");
    }

    /** The CIB from {@code CIB_file}, else that of the live cluster. */
    Cib cibOrLive() {
        return cibFile().map(path -> cib(path)).orElseGet(() -> LiveCib.of(cluster));
    }

    /** What runs where, by {@code CIB_file} or in the live cluster. */
    Report report() {
        return cibFile().map(path -> Report.of(cib(path), cluster.now())).orElseGet(() -> Report.of(cluster));
    }

    Cib cib(String path) {
        var root = read(path, text(path));
        if (!root.is("cib")) {
            throw new Refused(CrmExit.DATA, path + ": holds <" + root.name() + ">, and no <cib>");
        }
        return new Cib(root);
    }

    /**
     * Ends a command by writing its changed CIB to the file or the cluster. Only the configuration may
     * change. The cluster maintains the status.
     */
    ToolStep change(Element before, Element after) {
        if (after.equals(before)) {
            return ToolStep.Says.NOTHING;
        }
        if (!after.child("status").equals(before.child("status"))) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED, "the status cannot be changed by hand");
        }
        if (cibFile().isPresent()) {
            var epoch = LeadingNumber.parse(before.attribute("epoch", "0")).orElse(0L);
            return new ToolStep.Writes(cibFile().get(), ElementText.indented(
                    after.with("epoch", Long.toString(epoch + 1)).with("num_updates", "0")),
                    ToolStep.Says.NOTHING);
        }
        // Both sides use the same reader, so anything that it drops makes no difference.
        return new ToolStep.Edits(Difference.between(configuration(before), configuration(after)),
                ToolStep.Says.NOTHING);
    }

    private static Configuration configuration(Element root) {
        return ConfigurationReader
                .configuration(root.child("configuration").orElse(Element.of("configuration")));
    }
}
