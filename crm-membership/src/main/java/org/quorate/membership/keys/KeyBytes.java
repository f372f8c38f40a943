package org.quorate.membership.keys;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;

/**
 * The binary form of keyrings, grants and key entries: their fields in order, as {@link DataOutput} writes.
 */
public final class KeyBytes {

    private static final int MOST_ITEMS = 10_000;
    private static final int CHANGE = 1;
    private static final int ASK = 2;
    private static final int OFFER = 3;
    private static final int TAKEN = 4;
    private static final int CHECKPOINT = 5;
    private static final int INVITE = 6;

    private KeyBytes() {}

    /** Writes some fields. */
    @FunctionalInterface
    public interface Writing {

        void to(DataOutput out) throws IOException;
    }

    @FunctionalInterface
    private interface Reading<T> {

        T next() throws IOException;
    }

    public static byte[] of(Writing writing) {
        var bytes = new ByteArrayOutputStream();
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    public static DataInput in(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    public static void write(DataOutput out, KeyEntry entry) throws IOException {
        switch (entry) {
            case KeyEntry.Change(var keyring) -> {
                out.writeByte(CHANGE);
                write(out, keyring);
            }
            case KeyEntry.Ask(var id, var generation) -> {
                out.writeByte(ASK);
                out.writeLong(id);
                out.writeInt(generation);
            }
            case KeyEntry.Offer(var id, var chain, var key, var proof) -> {
                out.writeByte(OFFER);
                out.writeLong(id);
                texts(out, chain, key, proof);
            }
            case KeyEntry.Taken(var voter, var generation) -> {
                out.writeByte(TAKEN);
                out.writeUTF(voter.value());
                out.writeInt(generation);
            }
            case KeyEntry.Invite(var host, var digest, var until) -> {
                out.writeByte(INVITE);
                texts(out, host.value(), digest);
                out.writeLong(until.toEpochMilli());
            }
            case KeyEntry.Checkpoint(var index, var signature) -> {
                out.writeByte(CHECKPOINT);
                out.writeLong(index);
                out.writeUTF(signature);
            }
        }
    }

    public static KeyEntry entry(DataInput in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case CHANGE -> new KeyEntry.Change(keyring(in));
            case ASK -> new KeyEntry.Ask(in.readLong(), in.readInt());
            case OFFER -> new KeyEntry.Offer(in.readLong(), in.readUTF(), in.readUTF(), in.readUTF());
            case TAKEN -> new KeyEntry.Taken(name(in), in.readInt());
            case CHECKPOINT -> new KeyEntry.Checkpoint(in.readLong(), in.readUTF());
            case INVITE -> new KeyEntry.Invite(name(in), in.readUTF(), Instant.ofEpochMilli(in.readLong()));
            default -> throw new IOException("a key entry of an unknown kind");
        };
    }

    public static void write(DataOutput out, Keyring keyring) throws IOException {
        out.writeLong(keyring.version());
        out.writeInt(keyring.generations().size());
        for (var generation : keyring.generations()) {
            out.writeInt(generation.number());
            texts(out, generation.authority(), generation.link(), generation.fingerprint());
            list(out, generation.restricted());
            map(out, generation.certificates());
        }
        map(out, keyring.behind());
        map(out, keyring.grants());
        list(out, keyring.outlived());
    }

    public static Keyring keyring(DataInput in) throws IOException {
        return new Keyring(in.readLong(),
                items(in, () -> new Generation(in.readInt(), in.readUTF(), in.readUTF(), in.readUTF(),
                        new TreeSet<>(items(in, () -> name(in))), byName(in, in::readUTF))),
                byName(in, () -> Integer.valueOf(in.readUTF())), byName(in, in::readUTF),
                new TreeSet<>(items(in, in::readUTF)));
    }

    static void write(DataOutput out, Grant grant) throws IOException {
        out.writeInt(grant.secrets().size());
        for (var secret : grant.secrets()) {
            out.writeInt(secret.generation());
            texts(out, secret.fingerprint(), secret.shared(), secret.own(), secret.amongArbiters());
        }
        out.writeUTF(grant.authorityKey());
    }

    static Grant grant(DataInput in) throws IOException {
        return new Grant(items(in, () -> new Secret(in.readInt(), in.readUTF(), in.readUTF(), in.readUTF(),
                in.readUTF())), in.readUTF());
    }

    static void texts(DataOutput out, String... texts) throws IOException {
        for (var text : texts) {
            out.writeUTF(text);
        }
    }

    private static void list(DataOutput out, Collection<?> items) throws IOException {
        out.writeInt(items.size());
        for (var item : items) {
            out.writeUTF(item.toString());
        }
    }

    private static void map(DataOutput out, SortedMap<NodeName, ?> values) throws IOException {
        out.writeInt(values.size());
        for (var value : values.entrySet()) {
            texts(out, value.getKey().value(), value.getValue().toString());
        }
    }

    private static NodeName name(DataInput in) throws IOException {
        return new NodeName(in.readUTF());
    }

    private static <T> List<T> items(DataInput in, Reading<T> item) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MOST_ITEMS) {
            throw new IOException("a list of " + count + " items");
        }
        var items = new ArrayList<T>();
        while (items.size() < count) {
            items.add(item.next());
        }
        return items;
    }

    private static <T> SortedMap<NodeName, T> byName(DataInput in, Reading<T> value) throws IOException {
        var values = new TreeMap<NodeName, T>();
        items(in, () -> Map.entry(name(in), value.next()))
                .forEach(entry -> values.put(entry.getKey(), entry.getValue()));
        return values;
    }
}
