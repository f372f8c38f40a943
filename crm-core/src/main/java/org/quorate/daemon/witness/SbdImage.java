package org.quorate.daemon.witness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.WitnessJson;
import org.quorate.daemon.witness.WitnessStore.Signer;
import org.quorate.membership.NodeName;
import org.quorate.witness.Mail;
import org.quorate.witness.WitnessReading;

/**
 * The first sectors of a disk in SBD's format: a header, and for each slot a name and a mailbox. Quorate's
 * additions are JSON from byte 128 of those two, where SBD has zeros (docs/design/witness.md).
 */
record SbdImage(int sectorSize, String uuid, Duration timeout, List<Slot> slots) {

    /** SBD fills its 255 slots from the first, and only this many are read. */
    static final int SLOTS = 32;
    static final int SECTORS_READ = 1 + 2 * SLOTS;
    private static final int ALL_SLOTS = 255;
    static final int SECTORS = 1 + 2 * ALL_SLOTS;
    /** The magic, and version 2. */
    private static final byte[] MAGIC = "SBD_SBD_\2".getBytes(StandardCharsets.US_ASCII);
    private static final int SIZE_AT = 12;
    private static final int TIMEOUT_AT = 16;
    private static final int UUID_AT = 33;
    private static final int ADDITION_AT = 128;
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_TIMEOUT_S = 600;
    private static final byte RESET = 2;
    /** Reset, off and crash dump. */
    private static final Set<Integer> FATAL = Set.of(2, 3, 5);

    /**
     * @param name empty if the slot is free
     * @param hasMessage whether the mailbox holds any of SBD's commands
     */
    record Slot(int number, String name, Optional<Signer> signer, Mail mail, boolean hasMessage) {

        int nameSector() {
            return 1 + 2 * number;
        }

        int mailSector() {
            return 2 + 2 * number;
        }
    }

    /** Empty unless the sectors begin with SBD's header for sectors of their size. */
    static Optional<SbdImage> of(DiskChannel.Sectors sectors) {
        var bytes = sectors.bytes();
        int size = sectors.size();
        if (sectors.count() < SECTORS_READ || !bytes.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))
                || bytes.getInt(SIZE_AT) != size) {
            return Optional.empty();
        }
        var slots = IntStream.range(0, SLOTS).mapToObj(number -> slot(number,
                bytes.slice((1 + 2 * number) * size, size), bytes.slice((2 + 2 * number) * size, size)))
                .toList();
        return Optional.of(new SbdImage(size,
                new UUID(bytes.getLong(UUID_AT), bytes.getLong(UUID_AT + Long.BYTES)).toString(),
                Duration.ofSeconds(Math.clamp(bytes.getInt(TIMEOUT_AT), WitnessReading.TIMEOUT.toSeconds(),
                        LONGEST_TIMEOUT_S)),
                slots));
    }

    private static Slot slot(int number, ByteBuffer owner, ByteBuffer mailbox) {
        var name = owner.get(0) == 0 ? "" : text(owner.slice(1, LONGEST_NAME));
        var signer = addition(owner,
                in -> new Signer(in.text("cluster"), in.field("node").as(NodeName::new), in.text("boot")));
        Mail mail = FATAL.contains((int) mailbox.get(0))
                ? SbdImage.<Mail>addition(mailbox, WitnessJson::pill).orElseGet(Mail.SbdReset::new)
                : new Mail.Empty();
        return new Slot(number, name, signer.filter(one -> one.node().value().equalsIgnoreCase(name)), mail,
                mailbox.get(0) != 0);
    }

    /**
     * A damaged addition counts as none. The slot is then unsigned, and a reset binds whoever has submitted.
     */
    private static <T> Optional<T> addition(ByteBuffer sector, Function<JsonAt, T> read) {
        try {
            return Optional.of(text(sector.slice(ADDITION_AT, sector.capacity() - ADDITION_AT)))
                    .filter(text -> !text.isEmpty())
                    .map(text -> read.apply(JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)))));
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    private static String text(ByteBuffer field) {
        int length = 0;
        while (length < field.capacity() && field.get(length) != 0) {
            length++;
        }
        return StandardCharsets.UTF_8.decode(field.slice(0, length)).toString();
    }

    /** As SBD looks it up: the first with that name in any case. The empty name finds a free one. */
    Optional<Slot> slotOf(String name) {
        return slots.stream().filter(slot -> slot.name().equalsIgnoreCase(name)).findFirst();
    }

    boolean isForeignTo(String cluster) {
        return slots.stream().flatMap(slot -> slot.signer().stream())
                .anyMatch(signer -> !signer.cluster().equals(cluster));
    }

    List<WitnessReading.Mailbox> mailboxes() {
        return slots.stream()
                .flatMap(slot -> slot.signer().filter(_ -> slotOf(slot.name()).equals(Optional.of(slot)))
                        .map(signer -> new WitnessReading.Mailbox(signer.node(), signer.boot(),
                                uuid + "/" + slot.number(), slot.mail()))
                        .stream())
                .toList();
    }

    /**
     * With SBD's default times: the watchdog's, the pause after a claim, the time between reads, and msgwait.
     */
    static ByteBuffer header(int size, UUID uuid) {
        int timeout = (int) WitnessReading.TIMEOUT.toSeconds();
        return ByteBuffer.allocate(size).put(MAGIC).put((byte) ALL_SLOTS).position(SIZE_AT).putInt(size)
                .putInt(timeout).putInt(2).putInt(1).putInt(2 * timeout)
                .put((byte) 1).putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
    }

    /** The name keeps its spelling, because a running sbd takes any change of it for a failed disk. */
    ByteBuffer signature(Signer signer) throws IOException {
        var name = signer.node().value();
        return sector((byte) 1, slotOf(name).map(Slot::name).orElse(name),
                Json.object().put("cluster", signer.cluster())
                        .put("node", signer.node().value()).put("boot", signer.boot()).done());
    }

    ByteBuffer reset(NodeName sender, Mail.PoisonPill pill) throws IOException {
        return sector(RESET, sender.value(), WitnessJson.json(pill));
    }

    private ByteBuffer sector(byte first, String name, Json addition) throws IOException {
        if (name.length() > LONGEST_NAME) {
            throw new IOException("takes node names of up to " + LONGEST_NAME + " characters");
        }
        return ByteBuffer.allocate(sectorSize).put(first).put(name.getBytes(StandardCharsets.UTF_8))
                .put(ADDITION_AT, addition.bytes());
    }
}
