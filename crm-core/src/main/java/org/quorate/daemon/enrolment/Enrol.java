package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.HostPort;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.DurableFile;
import org.quorate.membership.setup.Pem;
import org.quorate.model.text.Printable;

/**
 * {@code quorated enrol}, which {@code crm cluster join --token} and {@code change-node} run: makes this
 * machine's key, asks the desk, and writes the node's files. The settings are written last. Until then it can
 * be run again. With {@code --check} it only asks whether the machine would be admitted.
 */
public final class Enrol {

    private static final String USAGE = "expected [--check] SETTINGS DATA HOST WATCHDOG FORMER-NAME NODE "
            + "node|arbiter LOG HEARTBEAT..., and a token on standard input";
    private static final int FIXED_WORDS = 8;
    private static final int CONNECT_MS = 5000;
    private static final int ANSWER_MS = 40_000;
    private static final int LONGEST_TOKEN = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final JoiningFiles files;
    private final HostPort desk;
    /** The value of that setting; may be empty. */
    private final String watchdog;
    /** Empty for a new machine. */
    private final String formerly;
    private final List<String> place;
    /** Whether the cluster may know this machine's key. Only with it can a later run use the token again. */
    private boolean isKeyNeeded;

    private Enrol(List<String> args) {
        var settings = Path.of(args.get(0)).toAbsolutePath();
        var host = args.get(2);
        desk = host.matches("(\\[.*]|[^:]*):\\d+")
                ? HostPort.parse(host)
                : new HostPort(host.replaceAll("[\\[\\]]", ""), JoinWire.USUAL_PORT);
        watchdog = args.get(3);
        formerly = args.get(4);
        place = args.subList(5, args.size());
        files = new JoiningFiles(settings, settings.resolveSibling(args.get(1)), place);
    }

    /** Returns the exit code. */
    public static int run(List<String> words, InputStream in, PrintStream err) {
        boolean isCheck = !words.isEmpty() && words.getFirst().equals("--check");
        var args = words.subList(isCheck ? 1 : 0, words.size());
        try {
            if (args.size() <= FIXED_WORDS) {
                throw new IOException(USAGE);
            }
            var token = JoinToken
                    .parse(new String(in.readNBytes(LONGEST_TOKEN), StandardCharsets.UTF_8).strip())
                    .orElseThrow(() -> new IOException("that is no token: it has 32 hexadecimal digits, a "
                            + "dot and 32 more; paste the whole line"));
            if (isCheck) {
                new Enrol(args).check(token);
            } else {
                new Enrol(args).join(token);
            }
            return 0;
        } catch (IOException | GeneralSecurityException | CodecException | IllegalArgumentException e) {
            err.println(Printable.line(String.valueOf(e.getMessage())));
            return 1;
        }
    }

    /** The node's daemon still runs, and keeps the ports that do not change. */
    private void check(JoinToken token) throws IOException, GeneralSecurityException {
        var present = files.addressesOf(formerly);
        try (var probe = new PortProbe()) {
            listen(probe, address -> !present.contains(address));
            var answer = ask(token, request(token).put("check", true));
            if (answer.has("refused")) {
                throw new IOException(answer.text("refused"));
            }
        }
    }

    private void join(JoinToken token) throws IOException, GeneralSecurityException {
        if (formerly.isEmpty() && (Files.exists(files.settings()) || files.hasData())) {
            throw new IOException("this machine has the files of a cluster already: "
                    + (Files.exists(files.settings()) ? files.settings() : files.data()));
        }
        isKeyNeeded = Files.exists(files.newPublicKey());
        var folder = files.settings().resolveSibling("");
        boolean isNew = !Files.exists(folder);
        try (var probe = new PortProbe()) {
            listen(probe, _ -> true);
            if (!isKeyNeeded) {
                ClusterSetup.privateFolder(folder);
                var keys = Pem.newKeys();
                DurableFile.replaceSecret(files.newPrivateKey(), Pem.text(keys.getPrivate()));
                DurableFile.replaceSecret(files.newPublicKey(), Pem.text(keys.getPublic()));
            }
            files.write(admitted(token), watchdog);
        } finally {
            if (!isKeyNeeded) {
                files.forgetNewKey();
                if (isNew) {
                    Files.deleteIfExists(folder);
                }
            }
        }
    }

    private void listen(PortProbe probe, Predicate<String> isNew) throws IOException {
        try {
            if (isNew.test(place.get(2))) {
                probe.listen(HostPort.parse(place.get(2)));
            }
            var log = HostPort.parse(place.get(2));
            for (var host : links().stream().skip(1).filter(isNew).map(link -> HostPort.parse(link).host())
                    .filter(host -> !host.equals(log.host())).distinct().toList()) {
                probe.listen(new HostPort(host, log.port()));
            }
            probe.echo(links().stream().filter(isNew).map(HostPort::parse).toList());
        } catch (IOException e) {
            throw new IOException("this machine cannot listen at " + place.get(2) + " and "
                    + String.join(" ", links()) + ": " + e.getMessage(), e);
        }
    }

    private List<String> links() {
        return place.subList(3, place.size());
    }

    private JsonAt admitted(JoinToken token) throws IOException, GeneralSecurityException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        boolean wasNeeded = isKeyNeeded;
        var request = request(token).put("key", Files.readString(files.newPublicKey())).put("proof",
                JoinWire.proof(Pem.privateKey(Files.readString(files.newPrivateKey())), token.secret()));
        var answer = ask(token, request);
        while (answer.has("busy") && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            answer = ask(token, request);
        }
        if (answer.has("refused")) {
            isKeyNeeded = wasNeeded;
            throw new IOException(answer.text("refused"));
        }
        if (answer.has("busy")) {
            throw new IOException(answer.text("busy") + "; then type this line again");
        }
        return answer;
    }

    private Json.Fields request(JoinToken token) {
        return Json.object().put("secret", token.secret()).put("node", place.get(0)).put("kind", place.get(1))
                .put("log", place.get(2)).put("heartbeats", Json.texts(links()))
                .putUnlessEmpty("formerly", formerly);
    }

    private JsonAt ask(JoinToken token, Json.Fields request) throws IOException, GeneralSecurityException {
        try (var socket = (SSLSocket) JoinWire.ofCaller(token).getSocketFactory().createSocket()) {
            connect(socket);
            var log = new HostPort(desk.host(), desk.port() - JoinWire.ABOVE_THE_LOG);
            if (!PortProbe.acceptsSoon(log)) {
                throw new IOException("this machine does not reach the cluster at " + log + " (TCP); open "
                        + "that port");
            }
            isKeyNeeded = true;
            try {
                JoinWire.send(socket, request.put("clock", Instant.now().toString()));
                return JoinWire.receive(socket, JoinWire.LONGEST_ANSWER);
            } catch (IOException e) {
                throw new IOException(desk + " gave no answer (" + e.getMessage() + "); type this line "
                        + "again", e);
            }
        }
    }

    private void connect(SSLSocket socket) throws IOException {
        try {
            socket.connect(new InetSocketAddress(desk.host(), desk.port()), CONNECT_MS);
            socket.setSoTimeout(ANSWER_MS);
            socket.startHandshake();
        } catch (UnknownHostException e) {
            throw new IOException("the name " + desk.host() + " does not resolve; use its address", e);
        } catch (SSLException e) {
            var why = e.getCause() instanceof CertificateException cause
                    ? cause.getMessage()
                    : e.getMessage();
            throw new IOException(desk + " is refused: " + why + "; check the host and the token", e);
        } catch (IOException e) {
            throw new IOException("nothing answers at " + desk + " (TCP); open that port, or make a token on "
                    + "that node: crm cluster token", e);
        }
    }

}
