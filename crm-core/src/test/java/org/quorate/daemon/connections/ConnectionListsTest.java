package org.quorate.daemon.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.model.ResourceId;

/** The tables are those of a little-endian machine. */
class ConnectionListsTest {

    private static final ResourceId IP = new ResourceId("ip");
    private static final Map<ResourceId, InetAddress> HELD = Map.of(IP, InetAddress.ofLiteral("10.0.0.101"));
    private static final String FIRST = "6500000A:0CEA 0700000A:C350 01";
    private static final String SECOND = "6500000A:0CEA 0800000A:C351 01";

    private Path folder;
    private ConnectionLists lists;
    private long nanos;
    private int opens;

    @BeforeEach
    void open(@TempDir Path temporary) {
        folder = temporary;
        lists = new ConnectionLists(new TcpTables(folder), () -> nanos);
    }

    private void write(String table, String... sockets) throws IOException {
        Files.writeString(folder.resolve(table), List.of(sockets).stream()
                .map(socket -> "   0: " + socket + " 00000000:00000000 00:00000000\n")
                .collect(Collectors.joining("", "  sl  local_address rem_address   st\n", "")));
        opens++;
        Files.writeString(folder.resolve("snmp"),
                "Ip: Forwarding\nIp: 2\nTcp: PassiveOpens CurrEstab InSegs\nTcp: " + opens + " 1 77\n");
    }

    @Test
    void listsTheClientsOfItsAddressesFromBothTables() throws IOException {
        var six = new ResourceId("six");
        write("tcp", "6500000A:0CEA 00000000:0000 0A", FIRST, "6500000A:0CEA 0700000A:0001 06",
                "0100000A:0016 0700000A:C352 01");
        write("tcp6", "0000000000000000FFFF00006500000A:0CEA 0000000000000000FFFF00000900000A:0400 04",
                "000000FD000000000000000005000000:0050 000000FD000000000000000007000000:0401 01");

        assertThat(lists.update(Map.of(IP, InetAddress.ofLiteral("10.0.0.101"), six,
                InetAddress.ofLiteral("fd00::5"))))
                .isEqualTo(Map.of(IP, List.of("3306 10.0.0.7 50000", "3306 10.0.0.9 1024"), six,
                        List.of("80 fd00:0:0:0:0:0:0:7 1025")));
    }

    @Test
    void readsTheTablesOnceASecondAndOnlyAfterAChange() throws IOException {
        write("tcp", FIRST);
        lists.update(HELD);
        write("tcp", SECOND);
        assertThat(lists.update(HELD)).containsEntry(IP, List.of("3306 10.0.0.7 50000"));

        nanos += ConnectionLists.INTERVAL.toNanos();
        assertThat(lists.update(HELD)).containsEntry(IP, List.of("3306 10.0.0.8 50001"));

        Files.delete(folder.resolve("tcp"));
        nanos += ConnectionLists.INTERVAL.toNanos();
        assertThat(lists.update(HELD)).containsEntry(IP, List.of("3306 10.0.0.8 50001"));
    }

    @Test
    void anAddressThatHasGoneGetsOneLastListWithTheNewestAndTheJustClosedConnections() throws IOException {
        write("tcp", FIRST);
        lists.update(HELD);
        write("tcp", SECOND);

        assertThat(lists.update(Map.of()).get(IP)).containsOnly("3306 10.0.0.7 50000", "3306 10.0.0.8 50001");
        assertThat(lists.update(Map.of())).isEmpty();
    }

    @Test
    void aListHasALimit() throws IOException {
        write("tcp", IntStream.rangeClosed(0, TcpTables.MOST)
                .mapToObj("6500000A:0CEA 0700000A:%04X 01"::formatted).toArray(String[]::new));

        assertThat(lists.update(HELD).get(IP)).hasSize(TcpTables.MOST);
    }
}
