package org.quorate.notice;

import java.util.stream.Stream;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Attributes;
import org.quorate.state.NodeStatus;

/**
 * How far a node has come with moving its resources away before a reboot. It is one of the node's private
 * attributes, so the other nodes and the next daemon know it.
 */
enum Drain {

    NONE,
    /** The others can see the notice, so two nodes never begin together. */
    ANNOUNCED,
    /** The node has put itself into standby. */
    BEGUN,
    /** The operator has ended that standby, or it kept a service down. It is not tried again. */
    GIVEN_UP;

    static final String ATTRIBUTE = Attributes.privately("#drain");

    static Drain of(NodeStatus node) {
        var word = node.attributes().getOrDefault(ATTRIBUTE, "");
        return Stream.of(values()).filter(stage -> stage.word().equals(word)).findFirst().orElse(NONE);
    }

    String word() {
        return this == NONE ? "" : EnumWords.word(this);
    }
}
