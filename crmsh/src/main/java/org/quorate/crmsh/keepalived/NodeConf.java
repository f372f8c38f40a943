package org.quorate.crmsh.keepalived;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;

/** The keepalived configuration of one node. */
record NodeConf(NodeName node, String file, List<Statement> statements) {

    NodeConf {
        statements = List.copyOf(statements);
    }

    Stream<Statement> all(String keyword) {
        return statements.stream().filter(statement -> statement.is(keyword));
    }

    /**
     * Finds a block by keyword and name. The {@code vrrp_} prefix is optional, because newer keepalived
     * versions drop it from some keywords.
     */
    Optional<Statement> named(String keyword, String name) {
        return statements.stream()
                .filter(statement -> statement.is(keyword) || ("vrrp_" + statement.keyword()).equals(keyword))
                .filter(statement -> statement.argument(0).filter(word -> word.text().equals(name))
                        .isPresent())
                .findFirst();
    }

    /** The last line of {@code global_defs} with that keyword. */
    Optional<Statement> global(String keyword) {
        return all("global_defs").flatMap(block -> block.all(keyword)).reduce((_, later) -> later);
    }
}
