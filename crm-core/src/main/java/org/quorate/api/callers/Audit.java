package org.quorate.api.callers;

import java.time.Instant;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterView;
import org.quorate.history.HistoryEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records who did what the log does not hear of, in this node's history and log file. */
public final class Audit {

    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);

    private Audit() {}

    public static String author(ClusterView control, Caller caller) {
        return caller.user() + " on " + control.view().node();
    }

    public static void record(ClusterControl control, Call call, String what) {
        var event = HistoryEvent
                .of(control.state().position().index(), Instant.now(), HistoryEvent.Kind.REQUEST,
                        what + ", by " + author(control, call.caller()))
                .on(control.view().node());
        LOG.info("{}", event.text());
        control.history().recordLocal(event);
    }
}
