package org.quorate.policy.play;

import org.quorate.cib.Element;

/**
 * A result to be recorded.
 *
 * @param stepId the step that produced it, 0 for none
 * @param exit the agent's exit code
 * @param expected the expected exit code
 * @param digest the digest of the agent's parameters
 */
record InjectedResult(int stepId, String task, long intervalMs, int exit, int expected, String digest) {

    private String key(String resource) {
        return resource + "_" + task + "_" + intervalMs;
    }

    private String id(String resource) {
        if (exit != expected) {
            return resource + "_last_failure_0";
        }
        return intervalMs == 0 ? resource + "_last_0" : key(resource);
    }

    /**
     * The history entry. As in Pacemaker's simulation, it has no {@code on_node}. Its call id makes it the
     * newest entry of its node, even if its time is earlier.
     */
    Element entry(String resource, int callId) {
        var transition = stepId + ":-1:" + expected + ":xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
        return Element.of("lrm_rsc_op", "id", id(resource), "operation_key", key(resource), "operation", task,
                "transition-key", transition, "transition-magic", "0:" + exit + ";" + transition,
                "call-id", Integer.toString(callId), "rc-code", Integer.toString(exit),
                "op-status", "0", "interval", Long.toString(intervalMs), "op-digest", digest);
    }
}
