package org.quorate.api.callers;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;
import org.quorate.access.Acls;
import org.quorate.access.Rights;
import org.quorate.api.control.AgentXml;
import org.quorate.state.Access.Right;
import org.quorate.state.ClusterState;

/** Identifies callers by the peer credentials of their connections (SO_PEERCRED, unix(7)). */
public final class Callers {

    private static final Path GROUPS = Path.of("/etc/group");

    private final String group;
    private final String self;
    private final Path groups;

    public Callers(String group) {
        this(group, System.getProperty("user.name"), GROUPS);
    }

    public Callers(String group, String self, Path groups) {
        this.group = group;
        this.self = self;
        this.groups = groups;
    }

    /** Describes the users who may call, for error messages. */
    public String allowed() {
        return "root" + (self.equals("root") ? "" : ", " + self) + " and members of group " + group;
    }

    /**
     * The user at the other end of a connection.
     *
     * @param isTrusted whether ACLs do not apply to it
     */
    public record Peer(String user, Set<String> groups, boolean isTrusted) {

        /** Its rights follow the configuration, also within a connection. */
        public Caller caller(ClusterState state) {
            return new Caller(user, isTrusted || !Acls.areEnforced(state)
                    ? Rights.of(Right.ADMIN)
                    : new Acls(state.configuration(), AgentXml::selected).of(user, groups)
                            .orElse(Rights.of(Right.NONE)));
        }
    }

    public Peer of(SocketChannel channel) {
        try {
            var peer = channel.getOption(ExtendedSocketOptions.SO_PEERCRED);
            return of(peer.user().getName(), peer.group().getName());
        } catch (IOException e) {
            return new Peer("(unknown)", Set.of(), false);
        }
    }

    public Peer of(String user, String primaryGroup) {
        return user.equals("root") || user.equals("0") || user.equals(self)
                ? new Peer(user, Set.of(), true)
                : new Peer(user, groupsOf(user, primaryGroup), false);
    }

    public boolean admits(Peer peer) {
        return peer.isTrusted() || peer.groups().contains(group);
    }

    /** The file is read for each connection, because it may have changed. */
    private Set<String> groupsOf(String user, String primary) {
        try {
            return Stream
                    .concat(Stream.of(primary),
                            Files.readAllLines(groups).stream().map(line -> line.split(":", -1))
                                    .filter(fields -> fields.length == 4
                                            && List.of(fields[3].split(",", -1)).contains(user))
                                    .map(fields -> fields[0]))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            return Set.of(primary);
        }
    }
}
