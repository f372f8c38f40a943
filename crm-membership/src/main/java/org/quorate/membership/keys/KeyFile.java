package org.quorate.membership.keys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.DurableFile;

/**
 * The file {@code keyring}, beside the keys of the set-up. Once it exists it stands for all of those, so
 * that keys change in one step.
 */
public final class KeyFile {

    private static final String NAME = "keyring";
    private static final String HEAD = "quorate keyring 1\n";
    private static final long LONGEST = 1 << 20;

    private KeyFile() {}

    public static Path beside(Path other) {
        return other.resolveSibling(NAME);
    }

    /** Completes what {@link HeldKeys#welcome} has made, and writes it. */
    public static void write(Path file, String welcome, NodeName self, String privateKey) throws IOException {
        var bearer = new HeldKeys.Bearer(self, HeldKeys.Part.NODE);
        var given = parse(welcome, bearer);
        DurableFile.replaceSecret(file, text(new HeldKeys(bearer,
                new HeldKeys.Identity(given.own().shown(), privateKey), given.offered(), given.grant(),
                given.keyring())));
    }

    static String text(HeldKeys keys) {
        var body = Base64.getEncoder().encodeToString(KeyBytes.of(out -> {
            KeyBytes.texts(out, keys.own().shown(), keys.own().privateKey(), keys.offered().shown(),
                    keys.offered().privateKey());
            KeyBytes.write(out, keys.grant());
            KeyBytes.write(out, keys.keyring());
        }));
        return HEAD + body + "\n" + checksum(body) + "\n";
    }

    static HeldKeys read(Path file, HeldKeys.Bearer bearer) throws IOException {
        if (Files.size(file) > LONGEST) {
            throw new IOException("it is too long");
        }
        return parse(Files.readString(file), bearer);
    }

    private static HeldKeys parse(String text, HeldKeys.Bearer bearer) throws IOException {
        var lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.size() != 3 || !lines.getFirst().endsWith(HEAD.strip())
                || !lines.getLast().equals(checksum(lines.get(1)))) {
            throw new IOException("it is damaged, or of a newer format");
        }
        var in = KeyBytes.in(Base64.getDecoder().decode(lines.get(1)));
        return new HeldKeys(bearer, new HeldKeys.Identity(in.readUTF(), in.readUTF()),
                new HeldKeys.Identity(in.readUTF(), in.readUTF()), KeyBytes.grant(in), KeyBytes.keyring(in));
    }

    private static String checksum(String body) {
        var sum = new java.util.zip.CRC32();
        sum.update(body.getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(sum.getValue());
    }
}
