package org.quorate.conversations;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What Quorate must tell its agents: what Pacemaker was recorded to tell them, but for the differences in
 * docs/reference/differences.md.
 *
 * @param pacemaker the transcript of every story
 * @param quorate the transcripts of the stories that differ
 */
record Expectations(SequencedMap<String, String> pacemaker, SequencedMap<String, String> quorate) {

    /** The variables that are not compared, named as in a transcript. */
    static final List<String> DIFFERENT_VARIABLES = List.of("crm_feature_set", "meta_on_node_uuid",
            "meta_name", "meta_record_pending", "meta_stop_reason", "meta_allow_migrate", "meta_interleave",
            "meta_ordered",
            "meta_migration_threshold", "meta_promotable", "meta_resource_stickiness", "meta_target_role");

    private static final Path FOLDER = Path
            .of("../integration-tests/src/test/resources/org/quorate/conversations");

    static Expectations read() throws IOException {
        return new Expectations(Sections.read(FOLDER.resolve("pacemaker.txt")),
                Sections.read(FOLDER.resolve("quorate.txt")));
    }

    /** The expectations under which these two runs pass. */
    static Expectations of(SequencedMap<String, String> pacemaker, SequencedMap<String, String> quorate) {
        var different = new LinkedHashMap<>(quorate);
        different.entrySet().removeIf(story -> areSame(story.getValue(),
                pacemaker.getOrDefault(story.getKey(), "")));
        return new Expectations(pacemaker, different);
    }

    void write() throws IOException {
        Sections.write(FOLDER.resolve("pacemaker.txt"), "conversations", pacemaker);
        Sections.write(FOLDER.resolve("quorate.txt"), "conversations", quorate);
    }

    String ofQuorate(String story) {
        return quorate.getOrDefault(story, ofPacemaker(story));
    }

    String ofPacemaker(String story) {
        return pacemaker.getOrDefault(story, "(not recorded)");
    }

    static boolean areSame(String one, String other) {
        return compared(one).equals(compared(other));
    }

    static String compared(String transcript) {
        return transcript.replaceAll(" (" + String.join("|", DIFFERENT_VARIABLES) + ")=\\S*", "");
    }
}
