package org.quorate.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.agent.AgentMetadata;
import org.quorate.history.Incident;
import org.quorate.membership.Link;
import org.quorate.membership.NodeName;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;
import org.quorate.status.QuorumStatus;
import org.quorate.status.Touch;
import org.quorate.status.TransitionStatus;
import org.quorate.status.Troubles;

/**
 * What the JSON of a pure package's record names differently or leaves out. Those packages import no
 * library, so their annotations stand here, as Jackson's mix-ins. Their other components are sent under their
 * own names, and {@code ReplyShapesTest} fails if one is renamed.
 */
interface FieldNames {

    Map<Class<?>, Class<?>> OF = Map.ofEntries(Map.entry(ClusterStatus.Source.class, WithOptionalNode.class),
            Map.entry(Incident.Outage.class, WithOptionalNode.class),
            Map.entry(ClusterStatus.Remarks.class, OfRemarks.class), Map.entry(Touch.class, Sparse.class),
            Map.entry(Link.class, OfLink.class), Map.entry(QuorumStatus.Vote.class, OfVote.class),
            Map.entry(TransitionStatus.Pending.class, OfPending.class),
            Map.entry(Troubles.class, OfTroubles.class),
            Map.entry(Troubles.Consent.class, OfConsent.class), Map.entry(Outlook.class, Sparse.class),
            Map.entry(Outlook.LastFailover.class, OfFailover.class),
            Map.entry(AgentMetadata.class, OfAgent.class));

    @UnlessEmpty
    interface Sparse {}

    interface WithOptionalNode {

        @UnlessEmpty
        String node();
    }

    @UnlessEmpty
    interface OfRemarks {

        @JsonProperty("maintenance")
        boolean isInMaintenance();
    }

    interface OfLink {

        @JsonProperty("node")
        NodeName peer();
        @JsonProperty("link")
        int number();
    }

    interface OfVote {

        @UnlessEmpty
        boolean isSelf();
    }

    interface OfPending {

        @UnlessEmpty
        String resource();
        @UnlessEmpty
        String target();
    }

    @UnlessEmpty
    interface OfTroubles {

        @JsonProperty("failed")
        List<Troubles.Failure> failures();
        @JsonProperty("consent")
        List<Troubles.Consent> consents();
    }

    interface OfConsent {

        @JsonProperty("to")
        String loss();
    }

    interface OfFailover {

        @InMillis
        Duration outage();
    }

    interface OfAgent {

        @JsonProperty("short")
        String shortText();
        @JsonProperty("long")
        String longText();
    }
}
