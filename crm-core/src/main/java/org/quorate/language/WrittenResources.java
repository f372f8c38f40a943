package org.quorate.language;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Constraint.ResourceAction;
import org.quorate.model.Constraint.ResourceRole;
import org.quorate.model.Role;
import org.quorate.model.text.Suggestion;

/**
 * Reads {@code RESOURCE[:ROLE]} and {@code RESOURCE[:ACTION]} in a constraint.
 *
 * @param written receives each role and action that is given, by its XML attribute
 */
record WrittenResources(CrmLanguage.Source source, Map<String, String> written) {

    Optional<ResourceRole> role(Cursor cursor, String attribute) {
        var qualified = qualified(cursor);
        if (qualified.isEmpty()) {
            return Optional.empty();
        }
        var word = qualified.get().qualifier();
        if (word.isEmpty()) {
            return Optional.of(new ResourceRole(qualified.get().id(), Role.STARTED));
        }
        var role = Role.parse(word);
        if (role.isEmpty()) {
            cursor.problem(qualified.get().token(), "'" + word + "' is not a role"
                    + Suggestion.hint(word, ConstraintParser.ROLES));
        }
        // A file keeps Master and Slave; a typed command gets the current names.
        var name = source == CrmLanguage.Source.TYPED
                ? role.map(Role::word)
                : ConstraintParser.ROLES.stream().filter(word::equalsIgnoreCase).findFirst();
        name.ifPresent(one -> written.put(attribute, one));
        return role.map(r -> new ResourceRole(qualified.get().id(), r));
    }

    Optional<ResourceAction> action(Cursor cursor, String attribute, OrderedAction otherwise) {
        var qualified = qualified(cursor);
        if (qualified.isEmpty()) {
            return Optional.empty();
        }
        var word = qualified.get().qualifier().toLowerCase(Locale.ROOT);
        if (word.isEmpty()) {
            return Optional.of(new ResourceAction(qualified.get().id(), otherwise));
        }
        if (!ConstraintParser.ORDERED.contains(word)) {
            cursor.problem(qualified.get().token(), "'" + word + "' cannot be ordered: start, stop, promote"
                    + " and demote can" + Suggestion.hint(word, ConstraintParser.ORDERED));
            return Optional.empty();
        }
        written.put(attribute, word);
        return Optional.of(new ResourceAction(qualified.get().id(),
                OrderedAction.valueOf(word.toUpperCase(Locale.ROOT))));
    }

    private static Optional<Qualified> qualified(Cursor cursor) {
        if (cursor.atEnd()) {
            cursor.expected("the id of a resource");
            return Optional.empty();
        }
        return Qualified.of(cursor, cursor.take());
    }
}
