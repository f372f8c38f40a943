package org.quorate.daemon.witness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.witness.WitnessStore.Signer;
import org.quorate.membership.NodeName;
import org.quorate.witness.Mail;
import org.quorate.witness.WitnessEffect.Upkeep;

/** One disk of a witness. Its calls can hang for good. Not thread-safe. */
final class SbdDisk {

    /** File systems, partition tables, LVM, RAID and DRBD all leave their marks this near to an end. */
    private static final int EDGE_SECTORS = 2048;
    private static final String FORCE = "; to take it anyway, add --force";

    private final DiskChannel channel;
    private final Signer signer;
    /** What each written range held at first, by its first sector. */
    private final SequencedMap<Integer, ByteBuffer> overwritten = new LinkedHashMap<>();
    private Optional<SbdImage> last = Optional.empty();

    SbdDisk(DiskChannel channel, Signer signer) {
        this.channel = channel;
        this.signer = signer;
    }

    private Optional<SbdImage> image() throws IOException {
        return SbdImage.of(channel.read(0, SbdImage.SECTORS_READ));
    }

    SbdImage read(Upkeep upkeep) throws IOException {
        last = Optional.empty();
        var image = image()
                .orElseThrow(() -> new IOException("has no header of SBD, so it is not the disk that 'crm "
                        + "cluster witness add' has prepared"));
        if (image.isForeignTo(signer.cluster())) {
            throw new IOException("is the witness of another cluster");
        }
        if (upkeep != Upkeep.NONE && keepUp(image, upkeep)) {
            return read(Upkeep.NONE);
        }
        last = Optional.of(image);
        return image;
    }

    /** Returns whether it has written. Emptying a harmless message answers {@code sbd ping}. */
    private boolean keepUp(SbdImage image, Upkeep upkeep) throws IOException {
        var slot = ownSlot(image);
        boolean isSigned = slot.signer().equals(Optional.of(signer));
        boolean empties = slot.hasMessage() && switch (slot.mail()) {
            case Mail.Empty() -> true;
            case Mail.SbdReset() -> upkeep == Upkeep.SIGN_AND_EMPTY;
            case Mail.PoisonPill _ -> false;
        };
        if (empties) {
            channel.write(slot.mailSector(), ByteBuffer.allocate(image.sectorSize()));
        }
        if (!isSigned) {
            channel.write(slot.nameSector(), image.signature(signer));
        }
        return empties || !isSigned;
    }

    private SbdImage.Slot ownSlot(SbdImage image) throws IOException {
        return image.slotOf(signer.node().value()).or(() -> image.slotOf(""))
                .orElseThrow(() -> new IOException("has no free slot among its first " + SbdImage.SLOTS));
    }

    void write(NodeName target, Mail.PoisonPill pill) throws IOException {
        var image = last.orElseThrow(() -> new IOException("could not be read"));
        var slot = image.slotOf(target.value())
                .orElseThrow(() -> new IOException("has no slot for " + target));
        channel.write(slot.mailSector(), image.reset(signer.node(), pill));
    }

    /** Returns whether the disk must be formatted, and throws if it may not be. */
    boolean inspect(WitnessProbe probe) throws IOException {
        var image = image();
        var strangers = image.stream().flatMap(found -> found.slots().stream())
                .filter(slot -> !slot.name().isEmpty()
                        && slot.signer().map(other -> !other.cluster().equals(signer.cluster()))
                                .orElseGet(() -> probe.boots().keySet().stream()
                                        .noneMatch(slot.name()::equalsIgnoreCase)))
                .map(SbdImage.Slot::name).toList();
        if (!strangers.isEmpty() && !probe.isForced()) {
            throw new IOException(
                    "is used by another cluster, with the nodes " + String.join(", ", strangers) + FORCE);
        }
        if (image.isPresent()) {
            return image.get().isForeignTo(signer.cluster());
        }
        var start = channel.read(0, EDGE_SECTORS);
        if (start.count() < SbdImage.SECTORS) {
            throw new IOException(
                    "has " + start.count() + " sectors, and a witness needs " + SbdImage.SECTORS);
        }
        if (!probe.isForced()
                && !(start.areBlank() && channel.read(-EDGE_SECTORS, EDGE_SECTORS).areBlank())) {
            throw new IOException("holds data, such as a file system; to destroy that, add --force");
        }
        channel.claim();
        return true;
    }

    /** The header comes last, so that an interruption leaves no witness with foreign slots. */
    void prepare(WitnessProbe probe) throws IOException {
        if (inspect(probe)) {
            var old = channel.read(0, SbdImage.SECTORS);
            overwritten.putIfAbsent(0, old.bytes());
            channel.write(0, ByteBuffer.allocate(old.bytes().capacity()));
            channel.write(0, SbdImage.header(old.size(), UUID.randomUUID()));
        }
    }

    /** It leaves the mailbox alone, because SBD may still be running. */
    void sign() throws IOException {
        if (image().isEmpty()) {
            throw new IOException("is another disk than the one that has this name on the first node");
        }
        var image = read(Upkeep.NONE);
        int sector = ownSlot(image).nameSector();
        overwritten.putIfAbsent(sector, channel.read(sector, 1).bytes());
        channel.write(sector, image.signature(signer));
    }

    void undo() throws IOException {
        for (var range = overwritten.pollLastEntry(); range != null; range = overwritten.pollLastEntry()) {
            channel.write(range.getKey(), range.getValue());
        }
    }

    void close() {
        channel.close();
    }
}
