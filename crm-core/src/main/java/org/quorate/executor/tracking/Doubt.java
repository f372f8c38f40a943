package org.quorate.executor.tracking;

/**
 * Evidence that killing a resource's processes would not end its service.
 *
 * @param why a clause that can follow "because"
 * @param remedy what the operator can do
 */
public record Doubt(String why, String remedy) {

    /** The service runs, but not as the cluster would have started it. */
    public static Doubt untilRestarted(String why, String resource) {
        return new Doubt(why, "let the cluster start it: crm resource restart " + resource.split(":", 2)[0]);
    }

    /** The next start would show the same. */
    public static Doubt byNature(String why) {
        return new Doubt(why,
                "add a fence device, if there is none: crm configure primitive ID stonith:AGENT ...");
    }

    /** As status shows it. */
    public String text() {
        return why + "; " + remedy;
    }
}
