package org.quorate.crmsh.completion;

/**
 * A possible completion at the cursor.
 *
 * @param help a one-line description; may be empty
 */
public record CandidateWord(String text, String help) {

    static CandidateWord of(String text) {
        return new CandidateWord(text, "");
    }

    /** Whether a space should follow. Prefixes such as {@code name=} and {@code ocf:quorate:} get none. */
    public boolean isWhole() {
        return !text.endsWith("=") && !text.endsWith("/") && !(text.endsWith(":") && isAgentPart());
    }

    private boolean isAgentPart() {
        return text.startsWith("ocf:") || text.equals("systemd:") || text.equals("lsb:")
                || text.equals("stonith:")
                || text.equals("service:");
    }
}
