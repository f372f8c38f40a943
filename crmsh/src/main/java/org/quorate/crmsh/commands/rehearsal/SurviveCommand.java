package org.quorate.crmsh.commands.rehearsal;

import java.time.Duration;
import org.quorate.codec.RehearsalReplies.Survived;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.display.Paint;

/** {@code crm survive}: what each loss, and any two, would do to the services. */
public record SurviveCommand(Session session) {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    public void run(Arguments arguments) {
        var _ = session.clusterStatus();
        var reply = session.api().getWithin("/v1/survive", LIMIT);
        var table = new SurvivalTable(reply.as(Survived.class));
        if (arguments.wantsJson()) {
            session.say(reply.value());
        } else {
            var traits = session.screen().traits();
            table.lines(new Paint(traits.hasColours()), traits.width()).forEach(session::sayPainted);
        }
        if (!table.survivesOne()) {
            throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
        }
    }
}
