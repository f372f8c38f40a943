package org.quorate.pacemaker;

import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.membership.Link;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.state.Voter;

/**
 * What the commands know beyond the state of the cluster.
 *
 * @param voters the nodes and arbiters that vote
 * @param heard the voters that this node hears, and itself
 * @param user who calls
 * @param zone the machine's time zone
 */
public record Surroundings(String cluster, List<Voter> voters, Set<NodeName> heard, List<Link> links,
        String user, ZoneId zone, AgentCatalog agents, Xml xml) {

    public Surroundings {
        voters = List.copyOf(voters);
        heard = Set.copyOf(heard);
        links = List.copyOf(links);
    }

    boolean isConnected(NodeName node, int number) {
        return heard.contains(node) && links.stream()
                .noneMatch(link -> link.peer().equals(node) && link.number() == number && link.hasFailed());
    }

    /** For commands that work on a file. */
    public static Surroundings none(ZoneId zone, Xml xml) {
        return new Surroundings("", List.of(), Set.of(), List.of(), "", zone, new AgentCatalog() {

            @Override
            public SortedSet<AgentName> agents() {
                return new TreeSet<>();
            }

            @Override
            public Lookup metadata(AgentName name) {
                return new Lookup.Unknown("no agents are known here");
            }
        }, xml);
    }
}
