package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.setup.Advice;
import org.quorate.membership.setup.DurableFile;

/**
 * The file {@code warrant} beside the log: the last decision of this voter to go on alone. It is written
 * before anything else changes, and is carried out again at each start until the log has its command. The
 * first line has the index and the epochs, and the rest is the command.
 *
 * @param index the last entry of the log at that time
 */
public record WarrantFile(long index, List<Long> epochs, String command) {

    private static final String NAME = "warrant";
    private static final String SIGNED = "signed ";
    private static final long LONGEST = 1 << 20;

    public WarrantFile {
        epochs = List.copyOf(epochs);
    }

    /** Empty if this voter has never gone on alone. */
    public static Optional<WarrantFile> read(Path dataFolder) throws LogStartFailed {
        var file = dataFolder.resolve(NAME);
        try {
            if (Files.size(file) > LONGEST) {
                throw new IOException("it is too long");
            }
            var parts = Files.readString(file).split("\n", 2);
            var numbers = Arrays.stream(parts[0].split(" ", -1)).map(Long::valueOf).toList();
            if (parts.length < 2 || numbers.size() < 2 || parts[1].isBlank()) {
                throw new IOException("it is incomplete");
            }
            return Optional.of(
                    new WarrantFile(numbers.getFirst(), numbers.subList(1, numbers.size()), parts[1]));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | NumberFormatException e) {
            throw new LogStartFailed("the record of going on alone cannot be read (" + e.getMessage() + ")",
                    file.toString(), Advice.RETURN);
        }
    }

    void write(Path dataFolder) throws IOException {
        var numbers = Stream.concat(Stream.of(index), epochs.stream()).map(String::valueOf)
                .collect(Collectors.joining(" "));
        DurableFile.replace(dataFolder.resolve(NAME),
                (numbers + "\n" + command).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a state whose last command has that index lacks this one. No other command precedes it. */
    public boolean isPendingAt(long commandIndex) {
        return commandIndex <= index;
    }

    /** A command stands in the file as it is, and a signed one in base64. */
    static WarrantFile of(long index, List<Long> epochs, byte[] entry) {
        return new WarrantFile(index, epochs, Envelope.read(entry) instanceof Envelope.Command(var plain)
                ? new String(plain, StandardCharsets.UTF_8)
                : SIGNED + Base64.getEncoder().encodeToString(entry));
    }

    byte[] entry() {
        return command.startsWith(SIGNED)
                ? Base64.getDecoder().decode(command.substring(SIGNED.length()))
                : Envelope.write(new Envelope.Command(command.getBytes(StandardCharsets.UTF_8)));
    }
}
