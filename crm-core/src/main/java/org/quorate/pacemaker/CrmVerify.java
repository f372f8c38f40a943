package org.quorate.pacemaker;

import org.quorate.cib.ConfigurationReader;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.model.validation.Validation;

/** {@code crm_verify}: checks a configuration by Quorate's rules. */
final class CrmVerify {

    static final OptionParser OPTIONS = CommonOptions.parser().flag("live-check", "-L")
            .value("xml-file", "-x")
            .flag("xml-pipe", "-p").flag("quiet", "-q");

    private CrmVerify() {}

    static ToolStep run(Given given, Files files) {
        var cib = given.has("xml-pipe")
                ? files.cib(Invocation.INPUT)
                : given.text("xml-file").map(files::cib).orElseGet(files::cibOrLive);
        var problems = Validation.problems(ConfigurationReader.configuration(cib.configuration()));
        return problems.isEmpty()
                ? ToolStep.Says.NOTHING
                : new ToolStep.Says(CrmExit.CONFIG, "",
                        MonitorText.text(problems.stream().map(problem -> "error: " + problem).toList()));
    }
}
