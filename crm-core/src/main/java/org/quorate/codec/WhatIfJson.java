package org.quorate.codec;

import org.quorate.model.text.EnumWords;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.WhatIf;

/** The what-ifs and failures of a simulation, as the API takes them. */
public final class WhatIfJson {

    private WhatIfJson() {}

    public static Json json(WhatIf change) {
        return switch (change) {
            case WhatIf.NodeUp(var node) -> json("node-up", node);
            case WhatIf.NodeDown(var node) -> json("node-down", node);
            case WhatIf.NodeLost(var node) -> json("node-lost", node);
            case WhatIf.NodeStandby(var node) -> json("node-standby", node);
            case WhatIf.NodeOnline(var node) -> json("node-online", node);
            case WhatIf.ResourceFailed(var resource) -> json("resource-failed", resource);
            case WhatIf.Quorum(var state) -> json("quorum", EnumWords.word(state));
            case WhatIf.Ticket(var ticket, var state) -> json("ticket-" + EnumWords.word(state), ticket);
        };
    }

    private static Json json(String what, String value) {
        return Json.object().put("what", what).put("value", value).done();
    }

    public static WhatIf whatIf(JsonAt in) {
        return WhatIf.named(in.text("what"), in.text("value"))
                .orElseThrow(() -> in.wrong("is not a what-if of crm simulate, such as node-lost with a "
                        + "node"));
    }

    public static Json json(Failure failure) {
        return Json.object().put("resource", failure.resource()).put("operation", failure.task())
                .put("intervalMs", failure.intervalMs()).put("node", failure.node())
                .put("exit", failure.exit())
                .done();
    }

    public static Failure failure(JsonAt in) {
        return new Failure(in.text("resource"), in.text("operation"), in.whole("intervalMs", 0),
                in.text("node"),
                in.count("exit"));
    }
}
