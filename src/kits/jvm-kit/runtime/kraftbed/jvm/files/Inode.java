package kraftbed.jvm.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import kraftbed.jvm.threads.Draws;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.Sim;

/** The process's copy of a file or directory, which answers reads. It writes no output. */
final class Inode {
    static final int BLOCK_BYTES = 4096;
    /** The bits of {@code access}. */
    static final int READ = 4;
    static final int WRITE = 2;
    /** The real times of files differ between checkouts, so all real files seem a day old at the start. */
    private static final long AGE_OF_REAL_MS = 86_400_000;

    final long number;
    /** The root has none, and neither has a removed file. */
    final List<Entry> links = new ArrayList<>(1);
    /** The simulator keeps none of these four, so a restart resets them. */
    int permissions;
    long modifiedMs;
    long accessedMs;
    /** The position behind the furthest read. */
    long readEnd;
    long createdMs;
    /** The exact times that a test has set. Each holds while the time in milliseconds agrees with it. */
    long modifiedNanos;
    long accessedNanos;
    /** Null unless the inode is {@code /dev} or a file in it. */
    Device device;
    /** The root has {@code /dev}. Its listing lacks that name, because servers keep their data in the root. */
    Inode devices;
    long size;
    boolean wasMapped;
    /** Null unless the inode is a symbolic link. */
    String target;
    /** The real folder with which a directory begins, or the real file until the first change; otherwise null. */
    RealFile real;
    /** Null for a file. */
    private final TreeMap<String, Inode> children;
    private boolean hasRealChildren;
    /** Zeros follow, up to the size. */
    private byte[] data = new byte[0];

    enum Device { FOLDER, NULL, ZERO, RANDOM, URANDOM }

    /** A name in a directory. It may be free. */
    record Entry(Inode directory, String name) {
        Inode inode() {
            return switch (name) {
                case "." -> directory;
                case ".." -> directory.links.isEmpty() ? directory : directory.links.getFirst().directory;
                case "dev" -> directory.children().getOrDefault(name, directory.devices);
                default -> directory.children().get(name);
            };
        }

        String path() {
            return directory.links.isEmpty() ? name : directory.path() + "/" + name;
        }

        void link(Inode inode) {
            unlink();
            directory.children().put(name, inode);
            directory.modifiedMs = Sim.process().wallClock();
            inode.links.add(this);
        }

        void unlink() {
            if (directory.children().remove(name) instanceof Inode inode) {
                directory.modifiedMs = Sim.process().wallClock();
                inode.links.remove(this);
            }
        }
    }

    Inode(long number, boolean isDirectory) {
        this.number = number;
        children = isDirectory ? new TreeMap<>() : null;
        permissions = isDirectory ? 0755 : 0644;
        size = isDirectory ? BLOCK_BYTES : 0;
    }

    /** The number does not depend on the files that the run, or a cache of the JDK, has read before. */
    private Inode(RealFile real) {
        this(real.path.toString().chars().asLongStream().reduce(0, (hash, it) -> new Draws(hash + it).next()) >>> 1,
            real.isDirectory);
        this.real = real;
        target = real.target;
        permissions = real.permissions;
        size = real.isDirectory ? size : real.size;
        setTimes(Sim.process().startTime() - AGE_OF_REAL_MS);
    }

    void setTimes(long millis) {
        createdMs = millis;
        modifiedMs = millis;
        accessedMs = millis;
    }

    void setNanos(long accessed, long modified) {
        accessedMs = accessed / 1_000_000;
        modifiedMs = modified / 1_000_000;
        if (Sim.process().lone() != null) {
            accessedNanos = accessed;
            modifiedNanos = modified;
        }
    }

    TreeMap<String, Inode> children() {
        if (real != null && !hasRealChildren) {
            hasRealChildren = true;
            real.children().forEach((name, file) -> {
                Inode child = new Inode(file);
                child.links.add(new Entry(this, name));
                children.put(name, child);
            });
        }
        return children;
    }

    /** A test may expect that this access is denied, as it is for an owner other than root. */
    void onAccess(int access) {
        if ((access & (READ | WRITE) & ~(permissions >> 6)) != 0) {
            Limit.FILE_PERMISSIONS.meet("");
        }
    }

    /** The user root may do anything, except to execute a file that no user may execute. */
    boolean allows(int access) {
        onAccess(access);
        return (access & 1) == 0 || isDirectory() || (permissions & 0111) != 0;
    }

    boolean isDirectory() {
        return children != null;
    }

    boolean isRemoved() {
        return links.isEmpty() && number != Disk.ROOT;
    }

    /** As the protocol has it. The inode must not be removed. */
    String path() {
        return links.isEmpty() ? "." : links.getFirst().path();
    }

    /** Also true for the directory itself. */
    boolean contains(Inode inode) {
        return inode == this || !inode.links.isEmpty() && contains(inode.links.getFirst().directory);
    }

    /** Fewer bytes at the end of the file. */
    byte[] read(long at, long length) {
        byte[] bytes = new byte[(int) Math.max(0, Math.min(length, size - at))];
        if (real != null && bytes.length > 0) {
            real.read(at, bytes);
        } else if (at < data.length) {
            System.arraycopy(data, (int) at, bytes, 0, Math.min(bytes.length, data.length - (int) at));
        }
        return bytes;
    }

    void write(long at, byte[] bytes) {
        copyReal(size);
        int end = Math.toIntExact(at + bytes.length);
        if (end > data.length) {
            data = Arrays.copyOf(data, Math.max(end, 2 * data.length));
        }
        System.arraycopy(bytes, 0, data, (int) at, bytes.length);
        size = Math.max(size, end);
    }

    void resize(long length) {
        copyReal(Math.min(size, length));
        if (length < data.length) {
            data = Arrays.copyOf(data, (int) length);
        }
        size = length;
    }

    long zerosFrom() {
        return real == null ? data.length : size;
    }

    boolean needsBlock(long end) {
        return Math.ceilDiv(end, BLOCK_BYTES) > Math.ceilDiv(size, BLOCK_BYTES);
    }

    private void copyReal(long length) {
        if (real != null) {
            Disk.checkSize(length);
            data = read(0, length);
            real = null;
        }
    }
}
