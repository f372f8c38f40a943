package org.quorate.agent.check;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.quorate.membership.HostPort;

/** The target of a check. */
public sealed interface Subject {

    /** Passes when a connection is made. */
    record Tcp(HostPort server) implements Subject {}

    /**
     * Passes if a web server answers as expected.
     *
     * @param secure whether to use TLS; the certificate is not verified
     * @param serverName the Host header, and also the SNI if it is a name
     * @param digest the expected MD5 or SHA-256 of the body, in lower-case hexadecimal; empty for any
     */
    record Http(Transport secure, HostPort server, String path, String serverName, List<Range> status,
            String digest) implements Subject {

        public Http {
            status = List.copyOf(status);
        }
    }

    /** The transport of an HTTP check. */
    enum Transport {
        PLAIN, TLS
    }

    /** An inclusive range of numbers. */
    record Range(int first, int last) {

        boolean contains(int number) {
            return first <= number && number <= last;
        }
    }

    /** Passes if a mail server greets and accepts HELO with this name. */
    record Smtp(HostPort server, String helo) implements Subject {}

    /** Passes when a name server answers that there is such a name. */
    record Dns(HostPort server, String name, RecordType type) implements Subject {}

    /** The DNS record type to query (RFC 1035, section 3.2.2; RFC 3596; RFC 2782). */
    enum RecordType {

        A(1), NS(2), CNAME(5), SOA(6), PTR(12), MX(15), TXT(16), AAAA(28), SRV(33);

        private final int number;

        RecordType(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }
    }

    /**
     * Passes unless the port is reported unreachable. If a reply is required, passes when one arrives.
     *
     * @param payload in hexadecimal
     */
    record Udp(HostPort server, String payload, Reply reply) implements Subject {}

    /** Whether a datagram has to be answered. */
    enum Reply {
        OPTIONAL, NEEDED
    }

    /** Passes when the host answers to an echo request. */
    record Ping(String host) implements Subject {}

    /** Passes if the shell command exits with 0. An empty user means the daemon's user. */
    record Script(String command, String user, Set<Habit> habits) implements Subject {

        public Script {
            habits = Set.copyOf(habits);
        }
    }

    /** What a script that was written for keepalived relies on. Each is a parameter, in lower case. */
    enum Habit {

        PASS_IF_MISSING, STOPS_KEEPALIVED;

        public String parameter() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Passes while at least {@code least} processes run the program. A name with a slash is a path. */
    record Program(String name, int least) implements Subject {}

    /** Reads a number from a file. A missing file counts as 0. */
    record File(String path) implements Subject {}

    /** Passes while the network interface is up and has a link. */
    record Interface(String name) implements Subject {}

    /** Whether an HTTP status is in one of the expected ranges. */
    static boolean isExpected(List<Range> ranges, int status) {
        return ranges.stream().anyMatch(range -> range.contains(status));
    }
}
