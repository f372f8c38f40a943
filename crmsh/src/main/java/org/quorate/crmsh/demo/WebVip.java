package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.crmsh.lab.NamespaceSupport;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;

/**
 * Adapts {@code config-examples/web-vip} to the lab by substituting the server's path. On loopback no
 * address can move, so a Dummy replaces it.
 */
public record WebVip(String address, int port, String configuration) implements Service {

    static final String FILE = "config-examples/web-vip/web-vip.crm";
    private static final String INSTALLED = "/opt/quorate/";
    static final String ADDRESS = "10.77.0.100";
    private static final String LOOPBACK_ADDRESS = "127.77.0.100";
    private static final int LOOPBACK_PORT = 17_080;

    public static WebVip of(Path home, Lab lab) throws IOException {
        var text = Files.readString(home.resolve(FILE)).replace(INSTALLED, home.toAbsolutePath() + "/");
        return switch (lab.isolation()) {
            case NamespaceSupport.Namespaces _ -> new WebVip(ADDRESS, 80, text);
            case NamespaceSupport.LoopbackOnly _ ->
                new WebVip(LOOPBACK_ADDRESS, LOOPBACK_PORT, onLoopback(text));
        };
    }

    /** {@code config-examples/pair-gateway}. The lab's client is the gateway. */
    public static WebVip ofPair(Path home, Lab lab) throws IOException {
        if (lab.isolation() instanceof NamespaceSupport.LoopbackOnly(var reason)) {
            throw new IOException("a pair needs namespaces, to have cables and a gateway: " + reason);
        }
        return new WebVip(ADDRESS, 80,
                Files.readString(home.resolve("config-examples/pair-gateway/pair-gateway.crm"))
                        .replace(INSTALLED, home.toAbsolutePath() + "/"));
    }

    private static String onLoopback(String text) {
        return text.replaceFirst("ocf:quorate:IPaddr \\\\\n +params [^\n]*\n", "ocf:quorate:Dummy \\\\\n")
                .replace(ADDRESS + " 80", LOOPBACK_ADDRESS + " " + LOOPBACK_PORT)
                .replace("ready_port=80", "ready_port=" + LOOPBACK_PORT);
    }

    /** The pid of the web server, in its node's namespace. */
    public static String serverPid(LabNode node) throws IOException {
        var output = node.exec("sh", "-c",
                "read -r pid <\"$(find /run -name quorate-anything-web.pid)\" && echo \"$pid\"");
        if (!output.succeeded()) {
            throw new IOException("no web server runs on " + node.name() + ": " + output.text().strip());
        }
        return output.text().strip();
    }

    @Override
    public String server() {
        return "web";
    }

    @Override
    public String place() {
        return "http://" + address + (port == 80 ? "" : ":" + port) + "/";
    }

    @Override
    public Duration noiseLimit() {
        return Duration.ofMillis(60);
    }

    @Override
    public Poller poll(Lab lab) throws IOException {
        return lab.poll(address, port);
    }

    @Override
    public Path writeTo(LabNode node) throws IOException {
        var file = node.disk().resolve("web-vip.crm");
        Files.writeString(node.seenFromHere(file), configuration);
        return file;
    }
}
