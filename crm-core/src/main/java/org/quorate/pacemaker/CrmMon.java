package org.quorate.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.pacemaker.ToolOptions.Given;

/** {@code crm_mon}: the state of the cluster. */
final class CrmMon {

    static final ToolOptions OPTIONS = ToolOptions.common().flag("one-shot", "-1").flag("as-xml", "-X")
            .value("output-as").flag("inactive", "-r").flag("disable-ncurses", "-N")
            .flag("show-node-attributes", "-A").flag("neg-locations", "-L").flag("daemonize", "-d")
            .value("as-html", "-h").value("output-to").value("pid-file", "-p").value("interval", "-i")
            .flag("quiet", "-Q");

    private CrmMon() {}

    /** Produces one report. With {@code -d}, the client command calls this repeatedly. */
    static ToolStep run(Given given, Files files) {
        var report = Report.of(files.cibOrLive(), files.cluster().now());
        var page = given.text("as-html").or(() -> given.text("output-to").filter(_ -> isHtml(given)));
        if (page.isPresent()) {
            return new ToolStep.Writes(page.get(), html(report, given.text("interval").orElse("")),
                    ToolStep.Says.NOTHING);
        }
        return new ToolStep.Says(CrmExit.OK, isXml(given)
                ? ElementText.indented(MonitorXml.of(report))
                : isHtml(given) ? html(report, "") : MonitorText.of(report), "");
    }

    private static boolean isHtml(Given given) {
        return given.text("output-as").filter("html"::equals).isPresent();
    }

    /** Renders an HTML page. Its refresh interval matches the interval at which it is rewritten. */
    private static String html(Report report, String interval) {
        var head = Element.of("head").withChildren(List.of(
                new Element("title", new LinkedHashMap<>(), List.of(), "Cluster status"),
                Element.of("meta", "http-equiv", "refresh", "content", interval.isEmpty() ? "5" : interval)));
        var body = Element.of("body").withChildren(
                List.of(new Element("pre", new LinkedHashMap<>(), List.of(), MonitorText.of(report))));
        return "<!DOCTYPE html>\n" + ElementText.line(Element.of("html").withChildren(List.of(head, body)))
                + "\n";
    }

    private static boolean isXml(Given given) {
        var format = given.text("output-as").orElse(given.has("as-xml") ? "xml" : "text");
        return switch (format) {
            case "xml" -> true;
            case "text", "console", "html" -> false;
            default -> throw new Refused(CrmExit.USAGE,
                    "there is no output format '" + format + "'; there are text, html and xml");
        };
    }
}
