package kraftbed.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The content of a file. An open file outlives its name; the simulator is told nothing about it from then on. */
public final class Inode {
    String name;
    /** The number of open channels. */
    int channels;
    private final Folder folder;
    /** Zeros follow the content. */
    private byte[] bytes;
    private int length;
    /** Whether a sync has work to do. An earlier process may have left bytes that are not durable. */
    private boolean isDirty = true;

    Inode(String name, byte[] bytes, Folder folder) {
        this.name = name;
        this.bytes = bytes;
        this.length = bytes.length;
        this.folder = folder;
    }

    /** Returns the number of bytes, which are all that remain in the source. */
    public int write(ByteBuffer source, long position) {
        int count = source.remaining();
        int at = Math.toIntExact(position);
        if (count > 0) {
            if (name != null)
                folder.watcher.beforeWrite(this, source);
            reserve(at + count);
            source.get(bytes, at, count);
            length = Math.max(length, at + count);
            change("write", "file", name, "at", at, "bytes", read(at, count));
        }
        return count;
    }

    void resize(long size) {
        int end = Math.toIntExact(size);
        if (end == length)
            return;
        reserve(end);
        boolean isShorter = end < length;
        if (isShorter)
            Arrays.fill(bytes, end, length, (byte) 0);
        length = end;
        change("truncate", "file", name, "length", end);
        if (isShorter && name != null)
            folder.watcher.afterTruncation(this);
    }

    /** Kafka syncs both indexes with each sync of a segment. They seldom change, and then that takes no time. */
    public void sync() {
        if (isDirty && name != null)
            folder.outputs.tell("sync", "file", name);
        isDirty = false;
    }

    /** Null if the file is removed or replaced. */
    public String name() {
        return name;
    }

    public boolean isDirty() {
        return isDirty;
    }

    public int length() {
        return length;
    }

    /** At most so many bytes. The next change of the file may overwrite them. */
    public ByteBuffer read(long position, long countMax) {
        int at = (int) Math.min(position, length);
        return ByteBuffer.wrap(bytes, at, (int) Math.min(countMax, length - at));
    }

    public byte[] copy() {
        return Arrays.copyOf(bytes, length);
    }

    private void change(String type, Object... fields) {
        isDirty = true;
        if (name != null)
            folder.outputs.tell(type, fields);
    }

    private void reserve(int size) {
        if (bytes.length < size)
            bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
    }
}
