package kraftbed.jvm.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import kraftbed.jvm.threads.Sim;

/** The process's copy of a file or directory, which answers reads. It writes no output. */
final class Inode {
    static final int BLOCK_BYTES = 4096;

    final long number;
    /** Null for a file. */
    final TreeMap<String, Inode> children;
    /** The root has none, and neither has a removed file. */
    final List<Entry> links = new ArrayList<>(1);
    /** The simulator keeps none of these four, so a restart resets them. */
    int permissions;
    long modifiedMs;
    long accessedMs;
    /** The position behind the furthest read. */
    long readEnd;
    long createdMs;
    /** Null unless the inode is {@code /dev} or a file in it. */
    Device device;
    /** The root has {@code /dev}. Its listing lacks that name, because servers keep their data in the root. */
    Inode devices;
    long size;
    boolean wasMapped;
    /** Zeros follow, up to the size. */
    private byte[] data = new byte[0];

    enum Device { FOLDER, NULL, ZERO, RANDOM, URANDOM }

    /** A name in a directory. It may be free. */
    record Entry(Inode directory, String name) {
        Inode inode() {
            return switch (name) {
                case "." -> directory;
                case ".." -> directory.links.isEmpty() ? directory : directory.links.getFirst().directory;
                case "dev" -> directory.children.getOrDefault(name, directory.devices);
                default -> directory.children.get(name);
            };
        }

        String path() {
            return directory.links.isEmpty() ? name : directory.path() + "/" + name;
        }

        void link(Inode inode) {
            unlink();
            directory.children.put(name, inode);
            directory.modifiedMs = Sim.process().wallClock();
            inode.links.add(this);
        }

        void unlink() {
            if (directory.children.remove(name) instanceof Inode inode) {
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

    /** The user root may do anything, except to execute a file that no user may execute. */
    boolean allows(int access) {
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
        if (at < data.length) {
            System.arraycopy(data, (int) at, bytes, 0, Math.min(bytes.length, data.length - (int) at));
        }
        return bytes;
    }

    void write(long at, byte[] bytes) {
        int end = Math.toIntExact(at + bytes.length);
        if (end > data.length) {
            data = Arrays.copyOf(data, Math.max(end, 2 * data.length));
        }
        System.arraycopy(bytes, 0, data, (int) at, bytes.length);
        size = Math.max(size, end);
    }

    void resize(long length) {
        if (length < data.length) {
            data = Arrays.copyOf(data, (int) length);
        }
        size = length;
    }

    long zerosFrom() {
        return data.length;
    }

    boolean needsBlock(long end) {
        return Math.ceilDiv(end, BLOCK_BYTES) > Math.ceilDiv(size, BLOCK_BYTES);
    }
}
