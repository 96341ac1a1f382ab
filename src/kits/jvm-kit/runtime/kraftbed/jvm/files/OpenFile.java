package kraftbed.jvm.files;

import kraftbed.jvm.descriptors.Descriptor;
import kraftbed.jvm.threads.Effort;
import kraftbed.jvm.threads.Sim;
import sun.nio.fs.Errno;

/** An open file or directory, with its position. */
final class OpenFile extends Descriptor {
    /** The flags of {@code open} in Linux. */
    static final int WRITE_ONLY = 01;
    static final int READ_WRITE = 02;
    static final int CREATE = 0100;
    static final int EXCLUSIVE = 0200;
    static final int TRUNCATE = 01000;
    static final int APPEND = 02000;
    static final int SYNC_DATA = 010000;
    static final int SYNC_ALL = 04000000 | SYNC_DATA;

    final Inode inode;
    long position;
    private final Disk disk;
    private final int flags;

    private OpenFile(Disk disk, Inode inode, int flags) {
        this.disk = disk;
        this.inode = inode;
        this.flags = flags;
    }

    static OpenFile open(String path, int flags, int permissions) throws Errno {
        Disk disk = Disk.current();
        Inode.Entry entry = (flags & (EXCLUSIVE | Errno.O_NOFOLLOW)) == 0 ? disk.target(path) : disk.entry(path);
        boolean isNew = (flags & CREATE) != 0 && ((flags & EXCLUSIVE) != 0 || entry.inode() == null);
        Inode inode = isNew ? disk.create("/" + entry.path(), false, permissions) : entry.inode();
        Disk.check(inode != null, Errno.ENOENT);
        Disk.check(inode.target == null, Errno.ELOOP);
        inode.onAccess(isNew ? 0 : (flags & (WRITE_ONLY | READ_WRITE)) == 0 ? Inode.READ : Inode.WRITE);
        Disk.check(!inode.isDirectory() || (flags & (WRITE_ONLY | READ_WRITE | CREATE)) == 0, Errno.EISDIR);
        if ((flags & TRUNCATE) != 0) {
            disk.resize(inode, 0);
        }
        return new OpenFile(disk, inode, flags);
    }

    @Override
    protected int readiness() {
        return IN | OUT;
    }

    byte[] read(long length) throws Errno {
        byte[] bytes = readAt(position, length);
        position += bytes.length;
        return bytes;
    }

    byte[] readAt(long at, long length) throws Errno {
        Disk.check((flags & WRITE_ONLY) == 0, Errno.EBADF);
        byte[] bytes = disk.read(inode, at, length);
        // A thread that reads the same bytes again and again is spinning. The JDK reads some real files only once.
        if (inode.real == null && at + bytes.length > inode.readEnd) {
            inode.readEnd = at + bytes.length;
            Sim.fiber().worked();
        } else if (inode.real == null && bytes.length == 0) {
            Sim.fiber().spendInVain(Effort.END_OF_STREAM);
        }
        return bytes;
    }

    int write(byte[] bytes) throws Errno {
        long at = (flags & APPEND) != 0 && bytes.length > 0 ? inode.size : position;
        writeAt(at, bytes);
        position = at + bytes.length;
        return bytes.length;
    }

    /** As in Linux, a file that is open for appends ignores the position. */
    int writeAt(long at, byte[] bytes) throws Errno {
        Disk.check(isWritable(), Errno.EBADF);
        disk.write(inode, (flags & APPEND) != 0 ? inode.size : at, bytes);
        if ((flags & SYNC_DATA) != 0) {
            sync((flags & SYNC_ALL) == SYNC_ALL);
        }
        return bytes.length;
    }

    void resize(long length) throws Errno {
        Disk.check(isWritable() && length >= 0, Errno.EINVAL);
        disk.resize(inode, length);
    }

    void sync(boolean withMetadata) throws Errno {
        disk.sync(inode, withMetadata);
    }

    int available() {
        return Math.clamp(inode.size - position, 0, Integer.MAX_VALUE);
    }

    private boolean isWritable() {
        return (flags & (WRITE_ONLY | READ_WRITE)) != 0;
    }
}
