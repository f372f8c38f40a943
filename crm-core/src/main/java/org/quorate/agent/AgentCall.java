package org.quorate.agent;

import org.quorate.model.AgentName;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One run of an agent.
 *
 * @param resource OCF_RESOURCE_INSTANCE: the resource's id (anonymous clones: without {@code :n})
 * @param parameters the instance attributes, exported as OCF_RESKEY_name (OCF_CHECK_LEVEL without the prefix)
 * @param meta exported as OCF_RESKEY_CRM_meta_name, with {@code _} for {@code -}; a recurring monitor has
 *     {@code interval} in ms here, a probe has none
 * @param timeout from start to forced kill, in [1 ms, 24 h]
 * @param admission the devices that may have to unfence the node before a start
 * @param urgency its rank among the calls that wait for their turn
 */
public record AgentCall(String resource, AgentName agent, AgentAction action,
        SortedMap<String, String> parameters,
        SortedMap<String, String> meta, Duration timeout, Admission admission, Urgency urgency) {

    private static final Duration LONGEST = Duration.ofHours(24);
    /** A parameter becomes the name of an environment variable. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,128}");

    public AgentCall {
        parameters = named(parameters);
        meta = named(meta);
        if (resource.isEmpty() || resource.indexOf('\0') >= 0 || resource.indexOf('/') >= 0) {
            throw new IllegalArgumentException("not a resource id: '" + resource + "'");
        }
        if (timeout.toMillis() < 1 || timeout.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("timeout outside [1 ms, 24 h]: " + timeout);
        }
    }

    public AgentCall(String resource, AgentName agent, AgentAction action,
            SortedMap<String, String> parameters, SortedMap<String, String> meta, Duration timeout) {
        this(resource, agent, action, parameters, meta, timeout, Admission.FREE, Urgency.USUAL);
    }

    private static SortedMap<String, String> named(SortedMap<String, String> map) {
        map.forEach((name, value) -> {
            if (!NAME.matcher(name).matches() || value.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("cannot be given to an agent: '" + name + "'");
            }
        });
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    /** Whether this is a run of a recurring monitor, as opposed to a probe. */
    public boolean isRecurring() {
        return action == AgentAction.MONITOR && meta.containsKey("interval");
    }

    /** The same call, with the devices that may have to unfence the node first. */
    public AgentCall after(Admission other) {
        return new AgentCall(resource, agent, action, parameters, meta, timeout, other, urgency);
    }

    /** The same call with another urgency. */
    public AgentCall with(Urgency other) {
        return new AgentCall(resource, agent, action, parameters, meta, timeout, admission, other);
    }

    /** The same call with another action. */
    public AgentCall as(AgentAction other) {
        return new AgentCall(resource, agent, other, parameters, meta, timeout, admission, urgency);
    }

    /** The same call with another timeout. */
    public AgentCall within(Duration other) {
        return new AgentCall(resource, agent, action, parameters, meta, other, admission, urgency);
    }
}
