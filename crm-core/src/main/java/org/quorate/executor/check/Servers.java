package org.quorate.executor.check;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;
import org.quorate.membership.HostPort;

/** The TCP, SMTP, UDP and ping checks. */
final class Servers {

    /** A reply with more lines is not treated as SMTP. */
    private static final int MOST_LINES = 100;
    private static final int LONGEST_LINE = 4096;
    private static final int LONGEST_DATAGRAM = 65_507;

    private Servers() {}

    static Finding tcp(HostPort server, CheckAttempt attempt) {
        try (var _ = attempt.connect(server)) {
            return new Finding.Passed();
        } catch (IOException e) {
            return CheckAttempt.failed(server, e);
        }
    }

    /** RFC 5321, section 3.1: a greeting, HELO, QUIT. */
    static Finding smtp(Subject.Smtp smtp, CheckAttempt attempt) {
        try (var socket = attempt.connect(smtp.server());
                var in = new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))) {
            var out = socket.getOutputStream();
            var greeting = reply(in);
            if (!greeting.startsWith("220")) {
                return refused(smtp.server(), greeting);
            }
            out.write(("HELO " + smtp.helo() + "\r\n").getBytes(StandardCharsets.US_ASCII));
            var welcome = reply(in);
            out.write("QUIT\r\n".getBytes(StandardCharsets.US_ASCII));
            return welcome.startsWith("250") ? new Finding.Passed() : refused(smtp.server(), welcome);
        } catch (IOException e) {
            return CheckAttempt.failed(smtp.server(), e);
        }
    }

    private static Finding refused(HostPort server, String reply) {
        return new Finding.Failed(server + " answers '" + reply + "'");
    }

    /** The last line of a reply; the others have a hyphen after their code. */
    private static String reply(BufferedReader in) throws IOException {
        for (int line = 0; line < MOST_LINES; line++) {
            var text = new StringBuilder();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0 || text.length() >= LONGEST_LINE) {
                    throw new IOException("it does not speak SMTP");
                }
                text.append((char) next);
            }
            if (text.length() < 4 || text.charAt(3) != '-') {
                return text.toString().strip();
            }
        }
        throw new IOException("it does not speak SMTP");
    }

    static Finding udp(Subject.Udp udp, CheckAttempt attempt) {
        var payload = HexFormat.of().parseHex(udp.payload());
        try (var socket = attempt.opened(new DatagramSocket())) {
            socket.setSoTimeout(udp.reply() == Subject.Reply.NEEDED ? attempt.limit() : silence(attempt));
            socket.connect(CheckAttempt.address(udp.server()));
            socket.send(new DatagramPacket(payload, payload.length));
            socket.receive(new DatagramPacket(new byte[LONGEST_DATAGRAM], LONGEST_DATAGRAM));
            return new Finding.Passed();
        } catch (PortUnreachableException e) {
            return new Finding.Failed("nothing listens at " + udp.server());
        } catch (SocketTimeoutException e) {
            return udp.reply() == Subject.Reply.NEEDED
                    ? CheckAttempt.failed(udp.server(), e)
                    : new Finding.Passed();
        } catch (IOException e) {
            return CheckAttempt.failed(udp.server(), e);
        }
    }

    /** How long to wait for "port unreachable", in ms. It is shorter than the attempt's timeout. */
    private static int silence(CheckAttempt attempt) {
        return Math.max(1, Math.min(attempt.limit() / 2, 200));
    }

    static Finding ping(String host, CheckAttempt attempt) {
        try {
            return InetAddress.getByName(host).isReachable(attempt.limit())
                    ? new Finding.Passed()
                    : new Finding.Failed(host + " does not answer");
        } catch (UnknownHostException e) {
            return new Finding.Failed("there is no host '" + host + "'");
        } catch (IOException e) {
            return new Finding.Failed(host + ": " + e.getMessage());
        }
    }
}
