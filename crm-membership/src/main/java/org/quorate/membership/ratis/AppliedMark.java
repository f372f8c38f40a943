package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.setup.Advice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code applied} beside the log. It holds the highest index that this voter has applied, so that a
 * truncated log is detected before it votes. Applied entries are committed and on this voter's disk, and must
 * never disappear.
 *
 * <p>The file is updated in place, without fsync. After a machine crash it may be behind the log, but never
 * ahead. It then detects less, but never rejects an intact log.
 */
final class AppliedMark {

    static final String FILE = "applied";

    private static final Logger LOG = LoggerFactory.getLogger(AppliedMark.class);
    private static final int SIZE = 2 * Long.BYTES;
    private static final long NOTHING = -1;

    private final FileChannel channel;
    private final ByteBuffer bytes = ByteBuffer.allocate(SIZE);
    private long highest;
    private boolean failed;

    private AppliedMark(FileChannel channel, long highest) {
        this.channel = channel;
        this.highest = highest;
    }

    /** The marked index, or -1 if there is none. */
    static long read(Path dataFolder) throws LogStartFailed {
        var file = dataFolder.resolve(FILE);
        if (!Files.exists(file)) {
            return NOTHING;
        }
        try {
            var content = ByteBuffer.wrap(Files.readAllBytes(file));
            if (content.remaining() == 0) {
                // The file was created on a full disk. Nothing is applied before its first write.
                return NOTHING;
            }
            if (content.remaining() == SIZE) {
                long index = content.getLong();
                if (index == ~content.getLong()) {
                    return index;
                }
            }
            throw new LogStartFailed("the file with this node's applied index is damaged", file.toString(),
                    Advice.RETURN);
        } catch (IOException e) {
            throw new LogStartFailed("the file with this node's applied index cannot be read",
                    file.toString(),
                    String.valueOf(e.getMessage()));
        }
    }

    /** Opens the file for updates and keeps its content. */
    static AppliedMark open(Path dataFolder, long index) throws IOException {
        var channel = FileChannel.open(dataFolder.resolve(FILE), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        var mark = new AppliedMark(channel, index);
        if (channel.size() == 0) {
            mark.write();
            channel.force(true);
        }
        return mark;
    }

    /** Ignores lower indexes: those entries are being replayed after a restart. */
    synchronized void raise(long index) {
        if (index <= highest || failed) {
            return;
        }
        highest = index;
        try {
            write();
        } catch (IOException e) {
            failed = true;
            LOG.warn("the applied index is no longer saved: {}", e.getMessage());
        }
    }

    /** Writes in place within one page, which is atomic. */
    private void write() throws IOException {
        bytes.clear().putLong(highest).putLong(~highest).flip();
        if (channel.write(bytes, 0) != SIZE) {
            throw new IOException("the applied index was only partly written");
        }
    }

    synchronized void close() {
        failed = true;
        try {
            channel.close();
        } catch (IOException e) {
            LOG.warn("cannot close the file of the applied index: {}", e.getMessage());
        }
    }
}
