package org.quorate.pacemaker;

import java.util.List;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.Fencing;

/** {@code crm_mon}: the state of the cluster. */
final class CrmMon {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("one-shot", "-1").flag("as-xml", "-X")
            .value("output-as").flag("inactive", "-r").flag("disable-ncurses", "-N")
            .flag("show-node-attributes", "-A").optionalValue("neg-locations", "-L")
            .flag("daemonize", "-d")
            .value("as-html", "-h").value("output-to").value("pid-file", "-p").value("interval", "-i")
            .flag("quiet", "-Q", "-q").flag("failcounts", "-f").flag("group-by-node", "-n")
            .flag("operations", "-o")
            .flag("timing-details", "-t").flag("tickets", "-c").flag("show-detail", "-R")
            .flag("hide-headers", "-D")
            .optionalValue("fence-history", "-m").flag("simple-status", "-s").flag("brief", "-b")
            .flag("pending", "-j").flag("text-fancy").value("include", "-I").value("exclude", "-U")
            .value("node")
            .value("resource");

    private CrmMon() {}

    /** Produces one report. With {@code -d}, the client command calls this repeatedly. */
    static ToolStep run(Given given, Files files) {
        var format = format(given);
        var report = files.report();
        var display = MonitorView.of(given, files.zone(), format.equals("xml"));
        var fencings = files.cibFile().isPresent() ? List.<Fencing>of() : files.cluster().state().fencings();
        var text = new MonitorText(report, display, fencings);
        if (given.has("simple-status")) {
            var line = text.simple();
            var exit = line.startsWith("CLUSTER OK") ? CrmExit.OK : CrmExit.ERROR;
            return new ToolStep.Says(exit, line + "\n", "");
        }
        var output = switch (format) {
            case "xml" -> xml(given, files.call(), new MonitorXml(report, display, fencings).sections());
            case "html" -> html(text.whole(), given.text("interval").orElse("5"));
            default -> text.whole();
        };
        return given.text("as-html").or(() -> given.text("output-to")).filter(path -> !path.equals("-"))
                .<ToolStep>map(path -> new ToolStep.Writes(path, output, ToolStep.Says.NOTHING))
                .orElseGet(() -> new ToolStep.Says(CrmExit.OK, output, ""));
    }

    private static String format(Given given) {
        var format = given.has("as-html")
                ? "html"
                : given.text("output-as").orElse(given.has("as-xml") ? "xml" : "text");
        if (!List.of("text", "console", "html", "xml").contains(format)) {
            throw new Refused(CrmExit.USAGE,
                    "there is no output format '" + format + "'; there are text, html and xml");
        }
        return format;
    }

    /** Only the older option {@code --as-xml} has the root {@code crm_mon}. */
    private static String xml(Given given, Invocation call, List<Element> sections) {
        return given.has("as-xml")
                ? ElementText.indented(Element.of("crm_mon", "version", Tools.VERSION).withChildren(sections))
                : ApiResult.text(call, sections);
    }

    /** Renders an HTML page. Its refresh interval matches the interval at which it is rewritten. */
    private static String html(String text, String interval) {
        var head = Element.of("head").withChildren(List.of(Element.of("title").withText("Cluster status"),
                Element.of("meta", "http-equiv", "refresh", "content", interval)));
        var body = Element.of("body").withChild(Element.of("pre").withText(text));
        return "<!DOCTYPE "
                + "html>\n" + ElementText.line(Element.of("html").withChildren(List.of(head, body))) + "\n";
    }
}
