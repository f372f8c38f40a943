package org.quorate.model;

import java.util.Optional;

/**
 * A rule. Its score applies wherever its expression is true.
 *
 * @param scoreAttribute the node attribute that holds the score; empty to use {@code score}
 * @param extras {@code role} if the rule applies to one role only; {@code id-ref} if it refers to another
 *     rule, in which case the expression is ignored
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
