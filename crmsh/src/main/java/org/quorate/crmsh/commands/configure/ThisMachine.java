package org.quorate.crmsh.commands.configure;

import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.model.text.IpAddress;

/** The machine that the shell runs on. */
final class ThisMachine implements MachineFacts {

    private static final long LARGEST_SCRIPT = 1_000_000;

    @Override
    public List<Interface> interfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .map(one -> new Interface(one.getName(), networks(one))).toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static List<Network> networks(NetworkInterface one) {
        var networks = new ArrayList<Network>();
        for (var address : one.getInterfaceAddresses()) {
            var text = address.getAddress().getHostAddress().replaceFirst("%.*", "");
            IpAddress.parse(text).ifPresent(
                    found -> networks.add(new Network(found, text, address.getNetworkPrefixLength())));
        }
        return networks;
    }

    @Override
    public Look look(String path) {
        try {
            var file = Path.of(path);
            if (Files.exists(file)) {
                return new Look.Found(script(file));
            }
            return Files.notExists(file) ? new Look.Missing(siblings(file)) : new Look.Unknown();
        } catch (IOException | InvalidPathException e) {
            return new Look.Unknown();
        }
    }

    private static Optional<String> script(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_SCRIPT || !Files.isReadable(file)) {
            return Optional.empty();
        }
        return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                .filter(text -> text.startsWith("#!"));
    }

    private static List<String> siblings(Path file) throws IOException {
        var folder = file.getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.map(other -> String.valueOf(other.getFileName())).toList();
        }
    }
}
