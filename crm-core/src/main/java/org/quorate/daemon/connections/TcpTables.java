package org.quorate.daemon.connections;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The kernel's tables of TCP sockets; see proc_net(5).
 *
 * @param folder {@code /proc/net}
 */
record TcpTables(Path folder) {

    /** The most connections that are listed, of all addresses together. */
    static final int MOST = 10_000;

    /** Time-wait, closed and listening. In any other state a client may still wait. */
    private static final Set<String> WITHOUT_CLIENT = Set.of("06", "07", "0A");
    private static final int DIGITS_OF_A_WORD = 8;

    /**
     * A text that changes when a connection is made or ends. It is cheap, while a read of the tables takes
     * milliseconds even if they are empty.
     */
    String revision() throws IOException {
        var tcp = Files.readAllLines(folder.resolve("snmp")).stream().filter(line -> line.startsWith("Tcp: "))
                .map(line -> List.of(line.split(" ", -1))).toList();
        return tcp.getLast().get(tcp.getFirst().indexOf("PassiveOpens")) + " "
                + tcp.getLast().get(tcp.getFirst().indexOf("CurrEstab"));
    }

    /** The connections of each address, as lines {@code PORT CLIENT CLIENT-PORT}. */
    Map<InetAddress, SortedSet<String>> connections(Collection<InetAddress> addresses) throws IOException {
        var found = new HashMap<InetAddress, SortedSet<String>>();
        addresses.forEach(address -> found.put(address, new TreeSet<>()));
        int count = 0;
        // A server that listens on every address has its IPv4 clients in the second table.
        for (var table : List.of(folder.resolve("tcp"), folder.resolve("tcp6"))) {
            if (!Files.exists(table)) {
                continue;
            }
            try (var lines = Files.newBufferedReader(table)) {
                lines.readLine();
                for (var line = lines.readLine(); line != null && count < MOST; line = lines.readLine()) {
                    // The slot, the own end, the other end, the state.
                    var words = line.stripLeading().split(" ", 5);
                    var list = WITHOUT_CLIENT.contains(words[3]) ? null : found.get(address(words[1]));
                    if (list != null) {
                        list.add(port(words[1]) + " " + address(words[2]).getHostAddress() + " "
                                + port(words[2]));
                        count++;
                    }
                }
            }
        }
        return found;
    }

    /** The kernel prints each four bytes as a number of this machine. A mapped address becomes IPv4. */
    private static InetAddress address(String end) throws UnknownHostException {
        int digits = end.indexOf(':');
        var bytes = ByteBuffer.allocate(digits / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < digits; at += DIGITS_OF_A_WORD) {
            bytes.putInt(HexFormat.fromHexDigits(end, at, at + DIGITS_OF_A_WORD));
        }
        return InetAddress.getByAddress(bytes.array());
    }

    private static int port(String end) {
        return HexFormat.fromHexDigits(end, end.indexOf(':') + 1, end.length());
    }
}
