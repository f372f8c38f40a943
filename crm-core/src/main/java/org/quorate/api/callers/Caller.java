package org.quorate.api.callers;

import org.quorate.access.Rights;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Access.Right;

/**
 * Who makes a call.
 *
 * @param user a user of this machine, or {@code token:NAME}
 */
public record Caller(String user, Rights rights) {

    public boolean has(Right right) {
        return rights.right().includes(right);
    }

    /** The refusal of something that the caller may not do. */
    public CallRefusal refusal(String why) {
        return new CallRefusal(Reply.FORBIDDEN, "",
                (user.startsWith(Tokens.USER) ? "" : "user ") + user + " " + why
                        + "; see docs/operate/access.md");
    }

    public void require(Right right) {
        if (!has(right)) {
            throw refusal(has(Right.READ)
                    ? "has the right " + EnumWords.word(rights.right()) + ", and this needs "
                            + EnumWords.word(right)
                    : "has no right: with enable-acl=true that takes an acl_target or acl_group with a role "
                            + "that reads the cib");
        }
    }
}
