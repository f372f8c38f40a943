package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import org.quorate.codec.ConfigurationJson;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.model.Configuration;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;

/** How long {@code cluster stop} waits by default: a little longer than the daemon itself. */
final class ShutdownLimit {

    private static final Duration MARGIN = Duration.ofMinutes(5);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private ShutdownLimit() {}

    /** Uses the default of {@code shutdown-escalation} if the local daemon does not answer. */
    static Duration of(Session session) {
        var configuration = session.api().tryGet("/v1/cib", ANSWER_LIMIT) instanceof CallResult.Done(var cib)
                ? ConfigurationJson.ofReply(cib)
                : Configuration.EMPTY;
        return Durations.parse(OptionCatalog.property(configuration, "shutdown-escalation"))
                .orElse(Duration.ZERO).plus(MARGIN);
    }
}
