package org.quorate.executor.check;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.PortUnreachableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;

/** Asks a name server one question over UDP (RFC 1035, section 4): does it know the name? */
final class NameServer {

    private static final int RECURSION_DESIRED = 0x0100;
    private static final int RESPONSE = 0x8000;
    private static final int INTERNET = 1;
    private static final int NO_SUCH_NAME = 3;
    private static final int LONGEST = 512;
    private static final Pattern DOT = Pattern.compile("\\.");

    private NameServer() {}

    /** Passes even if the name has no such record. Fails if the name does not exist. */
    static Finding runAttempt(Subject.Dns dns, CheckAttempt attempt) {
        var server = dns.server();
        int id = ThreadLocalRandom.current().nextInt(1 << 16);
        var question = question(id, dns);
        try (var socket = attempt.opened(new DatagramSocket())) {
            socket.setSoTimeout(attempt.limit());
            socket.connect(CheckAttempt.address(server));
            socket.send(new DatagramPacket(question, question.length));
            var answer = new DatagramPacket(new byte[LONGEST], LONGEST);
            while (true) { // The timeout closes the socket and ends this loop.
                answer.setLength(LONGEST);
                socket.receive(answer);
                var words = ByteBuffer.wrap(answer.getData(), 0, answer.getLength());
                if ((words.getShort() & 0xffff) == id) {
                    return meaning(words.getShort(), dns);
                }
            }
        } catch (PortUnreachableException e) {
            return new Finding.Failed("nothing listens at " + server);
        } catch (BufferUnderflowException e) {
            return new Finding.Failed(server + " does not speak DNS");
        } catch (IOException e) {
            return CheckAttempt.failed(server, e);
        }
    }

    private static Finding meaning(int flags, Subject.Dns dns) {
        int code = flags & 0xf;
        if ((flags & RESPONSE) == 0) {
            return new Finding.Failed(dns.server() + " does not speak DNS");
        }
        return switch (code) {
            case 0 -> new Finding.Passed();
            case NO_SUCH_NAME -> new Finding.Failed(dns.server() + " knows no name '" + dns.name() + "'");
            default -> new Finding.Failed(dns.server() + " answers with DNS error " + code);
        };
    }

    private static byte[] question(int id, Subject.Dns dns) {
        var words = ByteBuffer.allocate(LONGEST);
        words.putShort((short) id).putShort((short) RECURSION_DESIRED).putShort((short) 1).putShort((short) 0)
                .putInt(0);
        for (var label : DOT.split(dns.name(), -1)) {
            if (!label.isEmpty()) {
                var bytes = label.getBytes(StandardCharsets.US_ASCII);
                words.put((byte) bytes.length).put(bytes);
            }
        }
        words.put((byte) 0).putShort((short) dns.type().number()).putShort((short) INTERNET);
        var question = new byte[words.position()];
        words.flip().get(question);
        return question;
    }
}
