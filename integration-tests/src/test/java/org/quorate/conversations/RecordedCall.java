package org.quorate.conversations;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One line of the recording agent's journal.
 *
 * @param action {@code probe} for a monitor without an interval
 * @param exit a code, or {@code hangs}
 * @param isScripted whether a story chose the exit
 * @param variables without {@code OCF_RESKEY_}, and with {@code meta_} for {@code CRM_meta_}
 */
record RecordedCall(String node, String resource, String action, String exit, boolean isScripted,
        SortedMap<String, String> variables) {

    private static final int FIXED_FIELDS = 5;

    static RecordedCall parse(String line) {
        var fields = List.of(line.split("\t", -1));
        var variables = new TreeMap<String, String>();
        for (var field : fields.subList(FIXED_FIELDS, fields.size())) {
            var pair = field.replaceFirst("^OCF_RESKEY_(CRM_)?", "").split("=", 2);
            variables.put(pair[0], pair[1]);
        }
        return new RecordedCall(fields.get(0), fields.get(1), fields.get(2), fields.get(3),
                fields.get(4).equals("told"), variables);
    }

    /** Whether it is a call of that resource, or of a member {@code name.1}, {@code name.2}, ... */
    boolean isOf(String name) {
        return resource.equals(name) || resource.startsWith(name + ".");
    }

    boolean isOfSameInstance(RecordedCall other) {
        return node.equals(other.node) && resource.equals(other.resource);
    }

    /** The action; for a notification its occasion, such as {@code pre-start}. */
    String title() {
        return action.equals("notify")
                ? variables.get("meta_notify_type") + "-" + variables.get("meta_notify_operation")
                : action;
    }
}
