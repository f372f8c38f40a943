package org.quorate.api.routes;

import java.time.InstantSource;
import java.util.Set;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Masking;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.CodecException;
import org.quorate.codec.QueryReplies.StatusText;
import org.quorate.display.Paint;
import org.quorate.display.StatusSections;
import org.quorate.display.StatusView;
import org.quorate.display.Viewport;
import org.quorate.state.Access.Right;
import org.quorate.status.Assessment;

/** Prints {@code crm status} for the launcher, which then needs no JVM. */
record StatusTextCall(ClusterControl control, InstantSource clock, Outlooks outlooks) {

    /** The exit code of {@code crm} without quorum. */
    private static final int NO_QUORUM = 3;

    Reply answer(Call call) {
        call.onlyQuery("form", "columns", "colours", "unicode");
        var viewport = new Viewport(Viewport.widthOf(call.query("columns").orElse("")),
                new Paint(isOn(call, "colours")), isOn(call, "unicode"));
        var whole = StatusMaking.of(control, clock.instant());
        var status = call.caller().has(Right.ADMIN) ? whole : Masking.of(whole);
        var sections = new StatusSections(status, viewport.paint());
        var outlook = outlooks.of(status);
        int exit = status.quorum().isQuorate() ? 0 : NO_QUORUM;
        return switch (call.query("form").orElse("page")) {
            case "page" -> reply(exit, new StatusView(viewport).render(status, Set.of(), outlook));
            case "simple" -> reply(exit, sections.oneLine(outlook));
            case "nagios" -> {
                var assessment = Assessment.of(status, outlook);
                yield reply(assessment.level().code(), sections.nagios(assessment));
            }
            default -> throw new CodecException("should be page, simple or nagios", "query form");
        };
    }

    private static boolean isOn(Call call, String name) {
        return switch (call.query(name).orElse("false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new CodecException("should be true or false", "query " + name);
        };
    }

    private static Reply reply(int exit, String text) {
        return Reply.ok(new StatusText(exit, text + "\n"));
    }
}
