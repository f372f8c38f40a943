package org.quorate.model;

import java.util.Optional;

/**
 * A rule: where its expression holds, its score counts.
 *
 * @param scoreAttribute the node attribute that holds the score, empty where {@code score} counts
 * @param extras {@code role} if it applies to that role only; {@code id-ref} if it refers to another rule, in
 *     which case the expression is ignored
 */
public record Rule(String id, Score score, String scoreAttribute, Expression expression, Extras extras) {

    public Rule(String id, Score score, String scoreAttribute, Expression expression) {
        this(id, score, scoreAttribute, expression, Extras.NONE);
    }

    /** A reference to another rule. */
    public static Rule reference(String id) {
        return new Rule("", Score.ZERO, "", Expression.NOTHING, Extras.NONE.with("id-ref", id));
    }

    /** The id of the rule that this one refers to. */
    public Optional<String> reference() {
        return extras.attribute("id-ref");
    }
}
