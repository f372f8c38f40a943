package org.quorate.language;

import java.util.Optional;
import org.quorate.model.ResourceId;

/** A resource with the role or action after its colon. The qualifier may be empty. */
record Qualified(Token token, ResourceId id, String qualifier) {

    /** Parses a token. An invalid resource id is reported and gives an empty result. */
    static Optional<Qualified> of(Cursor cursor, Token token) {
        int colon = token.text().indexOf(':');
        var id = colon < 0 ? token.text() : token.text().substring(0, colon);
        if (!ResourceId.isValid(id)) {
            cursor.problem(token, "'" + id + "' is not the id of a resource");
            return Optional.empty();
        }
        return Optional.of(new Qualified(token, new ResourceId(id),
                colon < 0 ? "" : token.text().substring(colon + 1)));
    }
}
