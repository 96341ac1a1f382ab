package kraftbed.jvm.files;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import kraftbed.jvm.descriptors.Descriptor;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;
import sun.nio.fs.Errno;

/** The system calls behind {@code java.nio.file}. A path is the address of its text. */
public final class PathHooks {
    /** The size of a disk, all of which seems free. */
    static final long BLOCKS = 1L << 28;
    private static final String CALLS = "sun/nio/fs/UnixNativeDispatcher.";
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 040000;
    private static final int LINK = 0120000;
    private static final int DEVICE = 020000;
    private static final int CHANGES = OpenFile.WRITE_ONLY | OpenFile.READ_WRITE | OpenFile.CREATE | OpenFile.TRUNCATE;

    private static final class Listing extends Descriptor {
        private Iterator<String> names;

        @Override
        protected int readiness() {
            return IN;
        }
    }

    private PathHooks() { }

    public static boolean isSimulated(long path) {
        return !ProgramFiles.contain(Memory.text(path));
    }

    public static boolean opensSimulated(long path, int flags) {
        return (flags & CHANGES) != 0 || isSimulated(path);
    }

    public static boolean isSimulatedNumber(int number) {
        return Descriptors.isSimulated(number);
    }

    public static boolean isSimulatedListing(long listing) {
        return Descriptors.isSimulated(listing);
    }

    @Hook(value = CALLS + "open0", when = "opensSimulated")
    public static int open(long path, int flags, int permissions) throws Errno {
        return Descriptors.add(OpenFile.open(Memory.text(path), flags, permissions));
    }

    /** Without these, the JDK uses fewer kinds of call. */
    @Hook({CALLS + "openatSupported", CALLS + "xattrSupported"})
    public static boolean isSupported() {
        return false;
    }

    @Hook(value = CALLS + "stat0", when = "isSimulated")
    public static int stat(long path, Object attributes) {
        try {
            describe(find(path), attributes);
            return 0;
        } catch (Errno e) {
            return e.number();
        }
    }

    @Hook(value = CALLS + "lstat0", when = "isSimulated")
    public static void statLink(long path, Object attributes) throws Errno {
        describe(findLink(path), attributes);
    }

    @Hook(value = CALLS + "fstat0", when = "isSimulatedNumber")
    public static void statOpenFile(int number, Object attributes) {
        describe(fileOf(number).inode, attributes);
    }

    @Hook(value = CALLS + "access0", when = "isSimulated")
    public static int access(long path, int mode) {
        try {
            return find(path).allows(mode) ? 0 : Errno.EACCES;
        } catch (Errno e) {
            return e.number();
        }
    }

    @Hook(value = CALLS + "realpath0", when = "isSimulated")
    public static byte[] realPath(long path) throws Errno {
        return bytes(Disk.current().realPath(Memory.text(path)));
    }

    @Hook(value = CALLS + "readlink0", when = "isSimulated")
    public static byte[] readLink(long path) throws Errno {
        String target = findLink(path).target;
        Disk.check(target != null, Errno.EINVAL);
        return bytes(target);
    }

    /** The simulator's disks have no symbolic links, so only a test can make one. */
    @Hook(CALLS + "symlink0")
    public static void makeLink(long target, long path) throws Errno {
        if (Sim.process().lone() == null) {
            Unsupported.ifSimulated("sun.nio.fs.UnixNativeDispatcher.symlink0");
        }
        Inode link = Disk.current().create(Memory.text(path), false, 0);
        link.target = Memory.text(target);
        link.permissions = 0777;
        link.size = bytes(link.target).length;
    }

    @Hook(CALLS + "mkdir0")
    public static void makeDirectory(long path, int permissions) throws Errno {
        Disk.current().create(Memory.text(path), true, permissions);
    }

    @Hook(CALLS + "rmdir0")
    public static void removeDirectory(long path) throws Errno {
        Disk.check(findLink(path).isDirectory(), Errno.ENOTDIR);
        Disk.current().remove(Memory.text(path));
    }

    @Hook(CALLS + "unlink0")
    public static void unlink(long path) throws Errno {
        Disk.check(!findLink(path).isDirectory(), Errno.EISDIR);
        Disk.current().remove(Memory.text(path));
    }

    @Hook(CALLS + "link0")
    public static void link(long from, long to) throws Errno {
        Disk.current().link(Memory.text(from), Memory.text(to));
    }

    @Hook(CALLS + "rename0")
    public static void rename(long from, long to) throws Errno {
        Disk.current().rename(Memory.text(from), Memory.text(to));
    }

    @Hook(value = CALLS + "opendir0", when = "isSimulated")
    public static long openDirectory(long path) throws Errno {
        Listing listing = new Listing();
        listing.names = Arrays.asList(Disk.current().list(Memory.text(path))).iterator();
        return Descriptors.add(listing);
    }

    @Hook(value = CALLS + "readdir0", when = "isSimulatedListing")
    public static byte[] readDirectory(long listing) {
        Iterator<String> names = Descriptors.get((int) listing, Listing.class).names;
        return names.hasNext() ? bytes(names.next()) : null;
    }

    @Hook(value = CALLS + "closedir", when = "isSimulatedListing")
    public static void closeDirectory(long listing) {
        Descriptors.close((int) listing);
    }

    @Hook(CALLS + "chmod0")
    public static void setPermissions(long path, int mode) throws Errno {
        find(path).permissions = mode & 07777;
    }

    @Hook(CALLS + "fchmod0")
    public static void setPermissionsOfOpenFile(int number, int mode) {
        fileOf(number).inode.permissions = mode & 07777;
    }

    @Hook({CALLS + "fchown0", CALLS + "chown0", CALLS + "lchown0"})
    public static void setOwner() { }

    @Hook({CALLS + "getpwnam0", CALLS + "getgrnam0"})
    public static int ownerId(long name) {
        return Memory.text(name).equals("root") ? 0 : -1;
    }

    /** The JDK's own function reads the real {@code errno}. */
    @Hook(CALLS + "strerror")
    public static byte[] errorText(int number) {
        return bytes(Errno.textOf(number));
    }

    @Hook(CALLS + "utimensat0")
    public static void setTimes(int folder, long path, long accessedNanos, long modifiedNanos, int flags) throws Errno {
        Inode inode = flags == 0 ? find(path) : findLink(path);
        inode.setNanos(accessedNanos, modifiedNanos);
    }

    @Hook(CALLS + "futimens0")
    public static void setTimes(int number, long accessedNanos, long modifiedNanos) {
        fileOf(number).inode.setNanos(accessedNanos, modifiedNanos);
    }

    @Hook({CALLS + "getpwuid", CALLS + "getgrgid"})
    public static byte[] ownerName(int id) {
        return bytes("root");
    }

    @Hook(CALLS + "flistxattr")
    public static int listAttributes(int number, long into, int length) {
        return 0;
    }

    @Hook(CALLS + "fgetxattr0")
    public static int readAttribute() throws Errno {
        throw new Errno(Errno.ENODATA);
    }

    /** The JDK copies an empty file this way. */
    @Hook("sun/nio/fs/LinuxFileSystem.bufferedCopy")
    public static void copyByBuffer(Object system, int to, int from, long buffer, int length, long cancellation)
            throws Errno, IOException {
        copy(system, to, from, cancellation);
    }

    @Hook("sun/nio/fs/LinuxFileSystem.directCopy")
    public static int copy(Object system, int to, int from, long cancellation) throws Errno, IOException {
        // The source may be a real file of the class path.
        FileDescriptor source = new FileDescriptor();
        Descriptors.setNumber(source, from);
        fileOf(to).write(new FileInputStream(source).readAllBytes());
        return 0;
    }

    @Hook("sun/nio/fs/LinuxFileStore.findMountEntry")
    public static Object mountEntry(Object store) throws ReflectiveOperationException {
        Object entry = Memory.UNSAFE.allocateInstance(Class.forName("sun.nio.fs.UnixMountEntry"));
        String[][] fields = {{"name", "/dev/sda"}, {"dir", "/"}, {"fstype", "ext4"}, {"opts", "rw"}};
        for (String[] field : fields) {
            Memory.setObject(entry, field[0], bytes(field[1]));
        }
        return entry;
    }

    @Hook("sun/nio/fs/LinuxFileSystem.getMountEntries")
    public static List<Object> mountEntries() throws ReflectiveOperationException {
        return List.of(mountEntry(null));
    }

    @Hook(CALLS + "statvfs0")
    public static void statDisk(long path, Object attributes) {
        Memory.setLong(attributes, "f_frsize", Inode.BLOCK_BYTES);
        for (String field : new String[] {"f_blocks", "f_bfree", "f_bavail"}) {
            Memory.setLong(attributes, field, BLOCKS);
        }
    }

    private static void describe(Inode inode, Object attributes) {
        int kind = inode.isDirectory() ? DIRECTORY
            : inode.target != null ? LINK : inode.device == null ? REGULAR : DEVICE;
        Memory.setInt(attributes, "st_mode", inode.permissions | kind);
        Memory.setInt(attributes, "st_nlink", inode.links.size());
        Memory.setLong(attributes, "st_ino", inode.number);
        Memory.setLong(attributes, "st_size", inode.size);
        describeTime(attributes, "st_mtime", inode.modifiedMs, inode.modifiedNanos);
        describeTime(attributes, "st_ctime", inode.modifiedMs, 0);
        describeTime(attributes, "st_atime", inode.accessedMs, inode.accessedNanos);
        describeTime(attributes, "st_birthtime", inode.createdMs, 0);
        Memory.UNSAFE.putBoolean(attributes, Memory.field(attributes.getClass(), "birthtime_available"), true);
    }

    private static void describeTime(Object attributes, String name, long millis, long exactNanos) {
        long rest = exactNanos / 1_000_000 == millis ? exactNanos % 1_000_000 : 0;
        Memory.setLong(attributes, name + "_sec", millis / 1000);
        Memory.setLong(attributes, name + "_nsec", millis % 1000 * 1_000_000 + rest);
    }

    private static Inode find(long path) throws Errno {
        return Disk.current().find(Memory.text(path));
    }

    private static Inode findLink(long path) throws Errno {
        return Disk.current().findLink(Memory.text(path));
    }

    private static OpenFile fileOf(int number) {
        return Descriptors.get(number, OpenFile.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
