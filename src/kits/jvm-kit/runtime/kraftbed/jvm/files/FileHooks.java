package kraftbed.jvm.files;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import kraftbed.jvm.jdk.Hook;
import sun.nio.fs.Errno;

/** The native methods behind {@code java.io.File}. Most report any error as {@code false}. */
public final class FileHooks {
    private static final String CALLS = "java/io/UnixFileSystem.";
    private static final String PREFERENCES = "java/util/prefs/FileSystemPreferences.";
    /** The JDK's bits for a name that exists, and for its kind. */
    private static final int REGULAR = 0b011;
    private static final int DIRECTORY = 0b101;

    private interface Change {
        void of(Disk disk) throws Errno;
    }

    private FileHooks() { }

    public static boolean isSimulated(Object file) {
        return !ProgramFiles.contain(file.toString());
    }

    @Hook(value = CALLS + "canonicalize0", when = "isSimulated", from = 1)
    public static String canonicalize(Object system, String path) {
        try {
            return Disk.current().realPath(path);
        } catch (Errno e) {
            Path missing = Path.of(path).toAbsolutePath();
            String parent = canonicalize(system, missing.getParent().toString());
            return Path.of(parent).resolve(missing.getFileName()).normalize().toString();
        }
    }

    @Hook(value = CALLS + "getBooleanAttributes0", when = "isSimulated", from = 1)
    public static int attributes(Object system, File file) {
        return find(file) instanceof Inode inode ? inode.isDirectory() ? DIRECTORY : REGULAR : 0;
    }

    @Hook(value = CALLS + "checkAccess0", when = "isSimulated", from = 1)
    public static boolean mayAccess(Object system, File file, int access) {
        return find(file) instanceof Inode inode && inode.allows(access);
    }

    @Hook(value = CALLS + "getLastModifiedTime0", when = "isSimulated", from = 1)
    public static long modified(Object system, File file) {
        return find(file) instanceof Inode inode ? inode.modifiedMs : 0;
    }

    @Hook(value = CALLS + "getLength0", when = "isSimulated", from = 1)
    public static long length(Object system, File file) {
        return find(file) instanceof Inode inode ? inode.size : 0;
    }

    @Hook(value = CALLS + "list0", when = "isSimulated", from = 1)
    public static String[] list(Object system, File file) {
        try {
            return Disk.current().list(file.getPath());
        } catch (Errno e) {
            return null;
        }
    }

    @Hook(CALLS + "getSpace0")
    public static long space(Object system, File file, int kind) {
        return find(file) == null ? 0 : PathHooks.BLOCKS * Inode.BLOCK_BYTES;
    }

    @Hook(CALLS + "getNameMax0")
    public static long nameLettersMax(Object system, String path) {
        return Disk.NAME_LETTERS_MAX;
    }

    @Hook(CALLS + "createFileExclusively0")
    public static boolean createFile(Object system, String path) throws IOException {
        try {
            Disk.current().create(path, false, 0666);
            return true;
        } catch (Errno e) {
            if (e.number() != Errno.EEXIST) {
                throw new IOException(e.getMessage());
            }
            return false;
        }
    }

    @Hook(CALLS + "createDirectory0")
    public static boolean createDirectory(Object system, File file) {
        return succeeds(disk -> disk.create(file.getPath(), true, 0777));
    }

    @Hook(CALLS + "delete0")
    public static boolean delete(Object system, File file) {
        return succeeds(disk -> disk.remove(file.getPath()));
    }

    @Hook(CALLS + "rename0")
    public static boolean rename(Object system, File from, File to) {
        return succeeds(disk -> disk.rename(from.getPath(), to.getPath()));
    }

    @Hook(CALLS + "setLastModifiedTime0")
    public static boolean setModified(Object system, File file, long millis) {
        return succeeds(disk -> disk.find(file.getPath()).modifiedMs = millis);
    }

    @Hook(CALLS + "setReadOnly0")
    public static boolean setReadOnly(Object system, File file) {
        return setPermission(system, file, Inode.WRITE, false, false);
    }

    @Hook(CALLS + "setPermission0")
    public static boolean setPermission(Object system, File file, int access, boolean allows, boolean isOwnerOnly) {
        int bits = access * (isOwnerOnly ? 0100 : 0111);
        return succeeds(disk -> {
            Inode inode = disk.find(file.getPath());
            inode.permissions = allows ? inode.permissions | bits : inode.permissions & ~bits;
        });
    }

    /** A node has one process, so the lock is free. The result has a descriptor and an error. */
    @Hook(PREFERENCES + "lockFile0")
    public static int[] lockPreferences() {
        return new int[] {1, 0};
    }

    @Hook({PREFERENCES + "unlockFile0", PREFERENCES + "chmod"})
    public static int succeed() {
        return 0;
    }

    private static Inode find(File file) {
        try {
            return Disk.current().target(file.getPath()).inode();
        } catch (Errno e) {
            return null;
        }
    }

    private static boolean succeeds(Change change) {
        try {
            change.of(Disk.current());
            return true;
        } catch (Errno e) {
            return false;
        }
    }
}
