package org.quorate.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.check.CheckSettings;
import org.quorate.agent.check.Finding;

/** Checks real servers on loopback, and the test's own files and processes. */
class CheckRunnerTest {

    private static final Finding PASSED = new Finding.Passed();
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    /** A timeout that is long enough on a busy machine. */
    private static final String PATIENT = "20s";

    private final CheckRunner checkRunner = new CheckRunner();
    private final List<Closeable> open = new ArrayList<>();

    /** Handles one client. */
    private interface Service {

        void serve(Socket client) throws IOException;
    }

    @AfterEach
    void close() throws IOException {
        for (var one : open) {
            one.close();
        }
    }

    private Finding runAttempt(String kind, String target, String... more) {
        var parameters = new TreeMap<>(Map.of("kind", kind, "target", target, "timeout", PATIENT));
        for (var parameter : more) {
            int equals = parameter.indexOf('=');
            parameters.put(parameter.substring(0, equals), parameter.substring(equals + 1));
        }
        return switch (CheckSettings.read("c", parameters)) {
            case CheckSettings.Read.Settings(var settings) ->
                checkRunner.runAttempt("c", settings.subject(), settings.timeout(), () -> false);
            case CheckSettings.Read.Wrong(var problems) -> throw new AssertionError(problems);
        };
    }

    private static String why(Finding finding) {
        return finding instanceof Finding.Failed(var why) ? why : finding.toString();
    }

    /** Starts a sequential server and returns its address. */
    private String serve(Service service) throws IOException {
        var server = new ServerSocket(0, 50, HERE);
        open.add(server);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (var client = server.accept()) {
                    service.serve(client);
                } catch (IOException e) {
                    // the client has gone, or the test is over
                }
            }
        });
        return "127.0.0.1:" + server.getLocalPort();
    }

    private String http(String answer) throws IOException {
        return "http://" + serve(client -> {
            client.getInputStream().read();
            client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
        }) + "/";
    }

    private static String unused() throws IOException {
        try (var free = new ServerSocket(0, 1, HERE)) {
            return "127.0.0.1:" + free.getLocalPort();
        }
    }

    @Test
    void aTcpCheckNeedsAListeningPort() throws IOException {
        assertThat(runAttempt("tcp", serve(_ -> {}))).isEqualTo(PASSED);
        var nobody = unused();
        assertThat(why(runAttempt("tcp", nobody))).isEqualTo(nobody + " refuses the connection");
        assertThat(why(runAttempt("tcp", "no-such-host.invalid:80")))
                .isEqualTo("there is no host 'no-such-host.invalid'");
    }

    @Test
    void aWebServerIsJudgedByItsStatus() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
        open.add(() -> server.stop(0));
        server.createContext("/health", exchange -> answer(exchange, 200, "fine"));
        server.createContext("/ill", exchange -> answer(exchange, 503, ""));
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();

        assertThat(runAttempt("http", url + "/health")).isEqualTo(PASSED);
        assertThat(why(runAttempt("http", url + "/ill"))).endsWith(" answers with status 503");
        assertThat(runAttempt("http", url + "/ill", "status=200,500-599")).isEqualTo(PASSED);
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.sendResponseHeaders(status, text.isEmpty() ? -1 : text.length());
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    @Test
    void aWebServerIsJudgedByItsPage() throws IOException {
        var url = http("HTTP/1.1 200 OK\r\nServer: it\r\n\r\nhello");

        assertThat(runAttempt("http", url, "digest=5D41402ABC4B2A76B9719D911017C592")).isEqualTo(PASSED);
        assertThat(runAttempt("http", url,
                "digest=2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824")).isEqualTo(PASSED);
        assertThat(why(runAttempt("http", url, "digest=00000000000000000000000000000000")))
                .endsWith("has the digest 5d41402abc4b2a76b9719d911017c592");
        assertThat(why(runAttempt("http", http("+OK POP3\r\n\r\n")))).endsWith("does not speak HTTP");
        assertThat(why(runAttempt("http", http("")))).endsWith("does not speak HTTP");
    }

    @Test
    void anHttpsCheckSendsTheServerName(@TempDir Path folder)
            throws IOException, GeneralSecurityException, InterruptedException {
        var asked = new CopyOnWriteArrayList<String>();
        var server = HttpsServer.create(new InetSocketAddress(HERE, 0), 0);
        open.add(() -> server.stop(0));
        server.setHttpsConfigurator(new HttpsConfigurator(certified(folder)));
        server.createContext("/", exchange -> {
            var session = (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
            asked.add(
                    exchange.getRequestHeaders().getFirst("Host") + " " + session.getRequestedServerNames());
            answer(exchange, 200, "");
        });
        server.start();
        int port = server.getAddress().getPort();

        assertThat(runAttempt("http", "https://127.0.0.1:" + port, "server_name=www.example.org"))
                .isEqualTo(PASSED);
        assertThat(runAttempt("http", "https://127.0.0.1:" + port)).isEqualTo(PASSED);

        assertThat(asked).containsExactly(
                "www.example.org:" + port + " [type=host_name (0), value=www.example.org]",
                "127.0.0.1:" + port + " []");
    }

    private static SSLContext certified(Path folder)
            throws IOException, GeneralSecurityException, InterruptedException {
        var file = folder.resolve("keys");
        var making = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                "-genkeypair", "-keystore", file.toString(), "-storepass", "secret", "-alias", "web",
                "-keyalg",
                "EC", "-dname", "CN=another").redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        assertThat(making.waitFor()).isZero();
        var keys = KeyStore.getInstance("PKCS12");
        try (var in = Files.newInputStream(file)) {
            keys.load(in, "secret".toCharArray());
        }
        var manager = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        manager.init(keys, "secret".toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(manager.getKeyManagers(), null, null);
        return context;
    }

    @Test
    void aMailServerGreetsAndAnswers() throws IOException {
        var heard = new CopyOnWriteArrayList<String>();
        var server = serve(client -> {
            client.getOutputStream().write("220-welcome\r\n220 here\r\n".getBytes(StandardCharsets.UTF_8));
            var line = new byte[100];
            int length = client.getInputStream().read(line);
            heard.add(new String(line, 0, length, StandardCharsets.UTF_8));
            client.getOutputStream().write("250 hello\r\n".getBytes(StandardCharsets.UTF_8));
            client.getInputStream().readAllBytes();
        });
        var busy = serve(
                client -> client.getOutputStream()
                        .write("421 too busy\r\n".getBytes(StandardCharsets.UTF_8)));

        assertThat(runAttempt("smtp", server, "helo=n1.example.org")).isEqualTo(PASSED);
        assertThat(heard).containsExactly("HELO n1.example.org\r\n");
        assertThat(why(runAttempt("smtp", busy))).isEqualTo(busy + " answers '421 too busy'");
    }

    /** Answers each datagram with the function's result, unless that is empty. */
    private String datagrams(UnaryOperator<byte[]> service) throws IOException {
        var server = new DatagramSocket(0, HERE);
        open.add(server);
        Thread.ofVirtual().start(() -> {
            var packet = new DatagramPacket(new byte[512], 512);
            while (!server.isClosed()) {
                try {
                    packet.setLength(512);
                    server.receive(packet);
                    var answer = service.apply(java.util.Arrays.copyOf(packet.getData(), packet.getLength()));
                    if (answer.length > 0) {
                        server.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
                    }
                } catch (SocketException e) {
                    return;
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            }
        });
        return "127.0.0.1:" + server.getLocalPort();
    }

    @Test
    void aDnsCheckNeedsAnExistingName() throws IOException {
        var server = datagrams(question -> {
            var asked = new String(question, 12, question.length - 12, StandardCharsets.ISO_8859_1);
            question[2] |= (byte) 0x80;
            question[3] = (byte) (asked.equals("\u0003www\u0007example\u0000\u0000\u0001\u0000\u0001")
                    ? 0
                    : 3);
            return question;
        });

        assertThat(runAttempt("dns", server, "query=www.example", "record=A")).isEqualTo(PASSED);
        assertThat(why(runAttempt("dns", server, "query=ftp.example.", "record=A")))
                .isEqualTo(server + " knows no name 'ftp.example.'");
        assertThat(why(runAttempt("dns", datagrams(_ -> new byte[1])))).endsWith("does not speak DNS");
    }

    @Test
    void aUdpCheckCanRequireAReply() throws IOException {
        var echo = datagrams(question -> question);
        var silent = datagrams(_ -> new byte[0]);
        var nobody = unused();

        assertThat(runAttempt("udp", echo, "require_reply=true", "payload=0aff")).isEqualTo(PASSED);
        assertThat(runAttempt("udp", silent)).isEqualTo(PASSED);
        assertThat(why(runAttempt("udp", silent, "require_reply=true", "timeout=50ms"))).contains("answer");
        assertThat(why(runAttempt("udp", nobody))).isEqualTo("nothing listens at " + nobody);
    }

    @Test
    void aPingCheckPassesIfTheHostAnswers() {
        assertThat(runAttempt("ping", "127.0.0.1")).isEqualTo(PASSED);
        assertThat(why(runAttempt("ping", "no-such-host.invalid")))
                .isEqualTo("there is no host 'no-such-host.invalid'");
    }

    @Test
    void processesAreCounted(@TempDir Path folder) throws IOException, InterruptedException {
        var program = folder.resolve("a-server-with-a-long-name");
        Files.copy(Path.of("/bin/sleep"), program);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThat(why(runAttempt("process", program.toString()))).isEqualTo("no process runs " + program);
        var process = new ProcessBuilder(program.toString(), "1000").start();
        try {
            assertThat(runAttempt("process", program.toString())).isEqualTo(PASSED);
            assertThat(runAttempt("process", "a-server-with-a-long-name")).isEqualTo(PASSED);
            assertThat(why(runAttempt("process", program.toString(), "least=2")))
                    .isEqualTo("1 processes run " + program + ", and 2 should");
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(why(runAttempt("process", program.toString()))).isEqualTo("no process runs " + program);
    }

    @Test
    void aFileCheckReadsANumber(@TempDir Path folder) throws IOException {
        var file = folder.resolve("load");

        assertThat(runAttempt("file", file.toString())).isEqualTo(new Finding.Counted(0));
        Files.writeString(file, " -12 and more\n");
        assertThat(runAttempt("file", file.toString())).isEqualTo(new Finding.Counted(-12));
        Files.writeString(file, "");
        assertThat(runAttempt("file", file.toString())).isEqualTo(new Finding.Counted(0));
        Files.writeString(file, "much");
        assertThat(why(runAttempt("file", file.toString())))
                .isEqualTo(file + " does not begin with a number");
        assertThat(why(runAttempt("file", folder.toString()))).contains(folder.toString());
    }

    @Test
    void aHangingOrEndlessAttemptTimesOut() throws IOException {
        var silent = serve(client -> client.getInputStream().readAllBytes());
        var endless = serve(client -> {
            var lines = "HTTP/1.1 200 OK\r\n".repeat(4096).getBytes(StandardCharsets.UTF_8);
            while (true) {
                client.getOutputStream().write(lines);
            }
        });

        assertThat(why(runAttempt("http", "http://" + silent, "timeout=100ms"))).contains("answer");
        assertThat(runAttempt("http", "http://" + endless, "status=200")).isEqualTo(PASSED);
        assertThat(why(runAttempt("http", "http://" + endless, "digest=00000000000000000000000000000000")))
                .isEqualTo("the page is longer than 16 MiB");
        assertThat(why(runAttempt("smtp", endless))).contains("answers 'HTTP/1.1 200 OK'");
        assertThat(why(checkRunner.runAttempt("c", new org.quorate.agent.check.Subject.Tcp(
                org.quorate.membership.HostPort.parse("127.0.0.1:1")), Duration.ofSeconds(20), () -> true)))
                .as("nobody waits").isNotEmpty();
    }
}
