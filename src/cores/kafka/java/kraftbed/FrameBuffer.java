package kraftbed;

import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Takes the bytes of a request or a response in place of a socket. */
final class FrameBuffer implements TransferableChannel {
    private final ByteBuffer bytes;

    private FrameBuffer(long size) {
        bytes = ByteBuffer.allocate(Math.toIntExact(size));
    }

    /** The frame without its length. The records of a Fetch response are read from their segment only here. */
    static ByteBuffer of(Send send) throws IOException {
        FrameBuffer frame = new FrameBuffer(send.size());
        while (!send.completed()) {
            if (send.writeTo(frame) == 0 && !send.completed())
                throw new EOFException("the segment ends within the records of a response");
        }
        return frame.bytes.flip().position(Integer.BYTES);
    }

    @Override public int write(ByteBuffer source) {
        int count = source.remaining();
        bytes.put(source);
        return count;
    }

    @Override public long write(ByteBuffer[] sources) {
        return write(sources, 0, sources.length);
    }

    @Override public long write(ByteBuffer[] sources, int first, int count) {
        long written = 0;
        for (int i = first; i < first + count; i++)
            written += write(sources[i]);
        return written;
    }

    @Override public long transferFrom(FileChannel file, long position, long count) throws IOException {
        return file.transferTo(position, count, this);
    }

    @Override public boolean hasPendingWrites() {
        return false;
    }

    @Override public boolean isOpen() {
        return true;
    }

    @Override public void close() { }
}
