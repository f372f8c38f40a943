package org.quorate.membership.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The bytes of a file, block by block. */
final class FileBlocks implements Iterator<byte[]>, AutoCloseable {

    private static final int BLOCK = 1 << 16;

    private final FileChannel channel;
    private long left;

    /** Leaves out so many bytes at the start and at the end. */
    FileBlocks(Path file, long head, long tail) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.READ);
        left = channel.position(head).size() - head - tail;
    }

    @Override
    public boolean hasNext() {
        return left > 0;
    }

    @Override
    public byte[] next() {
        if (left <= 0) {
            throw new NoSuchElementException();
        }
        var block = ByteBuffer.allocate((int) Math.min(left, BLOCK));
        try {
            while (block.hasRemaining()) {
                if (channel.read(block) < 0) {
                    throw new IOException("the file became shorter while it was read");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        left -= block.capacity();
        return block.array();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
