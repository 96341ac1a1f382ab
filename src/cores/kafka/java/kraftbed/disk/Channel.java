package kraftbed.disk;

import kraftbed.misfit.Misfit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file or directory of the simulated disk. Like the JDK's channel, it fails once it is closed. */
final class Channel extends FileChannel {
    /** Null for a directory. */
    private final Inode file;
    private final Runnable sync;
    private long position;

    Channel(Inode file) {
        this.file = file;
        this.sync = file::sync;
        file.channels++;
    }

    /** A directory, which can only be synced. */
    Channel(Runnable sync) {
        this.file = null;
        this.sync = sync;
    }

    Inode file() throws ClosedChannelException {
        if (!isOpen())
            throw new ClosedChannelException();
        return file;
    }

    @Override public int read(ByteBuffer target, long at) throws IOException {
        ByteBuffer bytes = file().read(at, target.remaining());
        int count = bytes.remaining();
        boolean isAtEnd = count == 0 && target.hasRemaining();
        target.put(bytes);
        return isAtEnd ? -1 : count;
    }

    @Override public int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(count, 0);
        return count;
    }

    @Override public int write(ByteBuffer source, long at) throws IOException {
        if (Folder.current().isFull())
            throw new IOException("No space left on device");
        return file().write(source, at);
    }

    @Override public int write(ByteBuffer source) throws IOException {
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override public long transferTo(long at, long countMax, WritableByteChannel target) throws IOException {
        return target.write(file().read(at, countMax));
    }

    @Override public FileChannel truncate(long size) throws IOException {
        file().resize(Math.min(size, size()));
        position = Math.min(position, size);
        return this;
    }

    @Override public void force(boolean withMetadata) throws IOException {
        file();
        sync.run();
    }

    @Override public long position() {
        return position;
    }

    @Override public FileChannel position(long at) {
        position = at;
        return this;
    }

    @Override public long size() throws IOException {
        return file().length();
    }

    @Override protected void implCloseChannel() {
        if (file != null)
            file.channels--;
    }

    @Override public long read(ByteBuffer[] targets, int first, int count) {
        throw refusal("read(ByteBuffer[])");
    }

    @Override public long write(ByteBuffer[] sources, int first, int count) {
        throw refusal("write(ByteBuffer[])");
    }

    @Override public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw refusal("transferFrom");
    }

    @Override public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw refusal("map");
    }

    @Override public FileLock lock(long at, long size, boolean isShared) {
        throw refusal("lock");
    }

    @Override public FileLock tryLock(long at, long size, boolean isShared) {
        throw refusal("tryLock");
    }

    private static Misfit refusal(String method) {
        return FileCalls.refusal("java.nio.channels.FileChannel." + method);
    }
}
