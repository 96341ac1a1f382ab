package kraftbed.jvm.files;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import jdk.internal.vm.annotation.ForceInline;
import kraftbed.jvm.files.Inode.Entry;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.system.RandomHooks;
import kraftbed.jvm.threads.Fiber;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadSteps;
import kraftbed.jvm.threads.Unsupported;
import kraftbed.jvm.threads.Wait;
import sun.nio.fs.Errno;

/**
 * The files of one process, by the protocol's features {@code directories} and {@code disk_errors}.
 *
 * <p>Each change is an output. Only a sync waits for the simulator. The working directory of a node is the root.
 */
public final class Disk {
    static final long ROOT = 1;
    static final int NAME_LETTERS_MAX = 255;
    /** The simulator's limit. */
    private static final long FILE_BYTES_MAX = 128 << 20;
    private static final int LINKS_MAX = 40;
    private static final int UMASK = 022;
    private static final ProcessLocal<Disk> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected Disk create(NodeProcess process) {
            return new Disk(process);
        }
    };

    final Mappings mappings = new Mappings(this);
    private final NodeProcess process;
    private final Inode root = new Inode(ROOT, true);
    private final Map<Long, Sync> syncs = new HashMap<>();
    /** Empty, or with a slash at its end. */
    private String workingFolder = "";
    private int linksFollowed;
    private long inodes = ROOT;
    private long syncsBegun;
    private int fullOneIn;
    private boolean failsNextWrite;
    private boolean hasFailed;

    /** An entry of the field {@code tree} of {@code start}. {@code parts} has the bytes by their position. */
    public record Found(String path, boolean isDirectory, String link, long length, Map<Long, byte[]> parts) { }

    private static final class Sync {
        private final Fiber waiter = Sim.fiber();
        private boolean hasFailed;
    }

    private Disk(NodeProcess process) {
        this.process = process;
        process.afterThreads(mappings::reportChanges);
        process.afterEnd(mappings::free);
    }

    /** Gives the neutral process its disk, and does the work that needs the real machine. Call it once, at first. */
    public static void boot() {
        current().mount(List.of());
        ProgramFiles.list();
        // Its first use loads a library.
        Pages.release(Pages.take(1), 1);
    }

    public static Disk of(NodeProcess process) {
        return OF_PROCESS.of(process);
    }

    @ForceInline
    static Disk current() {
        return OF_PROCESS.get();
    }

    /** The disk of a test begins with real files, and with these folders. Changes stay in the process. */
    public void mount(RealFile real, Path working, List<Path> folders) {
        root.real = real;
        workingFolder = working + "/";
        mount(List.of());
        folders.forEach(folder -> createFolders(working.resolve(folder)));
    }

    public void mount(List<Found> tree) {
        root.devices = newInode(true);
        // A project may lie in /dev/shm.
        root.devices.real = root.children().remove("dev") instanceof Inode real ? real.real : null;
        root.devices.links.add(new Entry(root, "dev"));
        for (Inode.Device device : Inode.Device.values()) {
            Inode inode = device == Inode.Device.FOLDER ? root.devices : newInode(false);
            inode.device = device;
            if (inode != root.devices) {
                new Entry(root.devices, device.name().toLowerCase(Locale.ROOT)).link(inode);
            }
        }
        try {
            for (Found found : tree) {
                Inode inode = found.link == null ? newInode(found.isDirectory) : find(found.link);
                found.parts.forEach(inode::write);
                inode.size = Math.max(inode.size, found.length);
                entry(found.path).link(inode);
            }
        } catch (Errno e) {
            throw new IllegalArgumentException("the field `tree` names a file before its directory", e);
        }
        if (!root.children().containsKey("tmp")) {
            new Entry(root, "tmp").link(newInode(true));
            process.output("make_directory").text("file", "tmp").flag("durable", true).end();
        }
    }

    public void onSynced(long id, boolean hasFailed) {
        Sync sync = syncs.remove(id);
        sync.hasFailed = hasFailed;
        this.hasFailed |= hasFailed;
        sync.waiter.wake();
    }

    /** Whether a fault has let a write or a sync of this process fail. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** One in so many writes that need space fails; with 0, none does. */
    public void fill(int oneIn) {
        fullOneIn = oneIn;
    }

    public void failNextWrite(boolean fails) {
        failsNextWrite = fails;
    }

    /** Follows a path up to its last name, which may be a symbolic link. */
    Entry entry(String path) throws Errno {
        linksFollowed = 0;
        return walk(root, path.startsWith("/") ? path : workingFolder + path);
    }

    /** Also follows a link at the end of the path. */
    Entry target(String path) throws Errno {
        return follow(entry(path));
    }

    Inode find(String path) throws Errno {
        return existing(target(path));
    }

    /** The link itself, if the path ends with one. */
    Inode findLink(String path) throws Errno {
        return existing(entry(path));
    }

    String realPath(String path) throws Errno {
        Entry entry = target(path);
        Inode inode = existing(entry);
        return inode == root ? "/" : "/" + (inode.isDirectory() ? inode.path() : entry.path());
    }

    Inode create(String path, boolean isDirectory, int permissions) throws Errno {
        Entry entry = freeEntry(path);
        checkSpace(entry.path());
        Inode inode = newInode(isDirectory);
        inode.permissions = permissions & 07777 & ~UMASK;
        entry.link(inode);
        if (isDirectory) {
            change("make_directory", entry.path()).end();
        } else {
            change("write", entry.path()).number("at", 0).bytes("bytes", new byte[0]).end();
        }
        return inode;
    }

    void link(String from, String to) throws Errno {
        Inode inode = findLink(from);
        Entry entry = freeEntry(to);
        check(!inode.isDirectory() && inode.device == null, Errno.EPERM);
        change("link", inode.path()).text("to", entry.path()).end();
        entry.link(inode);
    }

    void remove(String path) throws Errno {
        Inode inode = findLink(path);
        check(!inode.isDirectory() || inode.children().isEmpty(), Errno.ENOTEMPTY);
        Entry entry = namedEntry(path);
        change("remove", entry.path()).end();
        entry.unlink();
    }

    void rename(String from, String to) throws Errno {
        Entry source = namedEntry(from);
        Entry target = namedEntry(to);
        Inode inode = findLink(from);
        Inode replaced = target.inode();
        if (inode == replaced) {
            return;
        }
        check(!inode.contains(target.directory()), Errno.EINVAL);
        if (replaced != null) {
            check(!replaced.contains(source.directory()), Errno.ENOTEMPTY);
            check(inode.isDirectory() == replaced.isDirectory(), inode.isDirectory() ? Errno.ENOTDIR : Errno.EISDIR);
            check(!replaced.isDirectory() || replaced.children().isEmpty(), Errno.ENOTEMPTY);
        }
        change("rename", source.path()).text("to", target.path()).end();
        source.unlink();
        target.link(inode);
    }

    /** In any order, as on a real disk. A real folder has one order, because tests take their cases from it. */
    String[] list(String path) throws Errno {
        Inode directory = find(path);
        check(directory.isDirectory(), Errno.ENOTDIR);
        directory.onAccess(Inode.READ);
        String[] names = directory.children().keySet().toArray(new String[0]);
        for (int i = 1; directory.real == null && i < names.length; i++) {
            int other = process.random().below(i + 1);
            String name = names[i];
            names[i] = names[other];
            names[other] = name;
        }
        return names;
    }

    byte[] read(Inode file, long at, long length) throws Errno {
        check(!file.isDirectory(), Errno.EISDIR);
        if (file.device != null) {
            int count = file.device == Inode.Device.NULL ? 0 : (int) Math.min(length, 1 << 20);
            return file.device == Inode.Device.ZERO ? new byte[count] : RandomHooks.bytes(file, count);
        }
        // As with Linux's default, relatime.
        file.accessedMs = file.accessedMs <= file.modifiedMs ? process.wallClock() : file.accessedMs;
        mappings.reportChanges();
        return file.read(at, length);
    }

    void write(Inode file, long at, byte[] bytes) throws Errno {
        if (bytes.length == 0 || file.device != null) {
            return;
        }
        ThreadSteps.onWrite(bytes);
        if (failsNextWrite && !file.isRemoved()) {
            failsNextWrite = false;
            process.output("write_failed").text("file", file.path()).text("error", "io").end();
            hasFailed = true;
            throw new Errno(Errno.EIO);
        }
        if (file.needsBlock(at + bytes.length) && !file.isRemoved()) {
            checkSpace(file.path());
        }
        mappings.reportChanges();
        store(file, at, bytes);
    }

    /** A write that cannot fail. */
    void store(Inode file, long at, byte[] bytes) {
        checkSize(at + bytes.length);
        file.write(at, bytes);
        file.modifiedMs = process.wallClock();
        mappings.show(file, at, bytes);
        if (!file.isRemoved()) {
            change("write", file.path()).number("at", at).bytes("bytes", bytes).end();
        }
    }

    void resize(Inode file, long length) {
        if (file.device != null) {
            return;
        }
        mappings.reportChanges();
        mappings.cut(file, length);
        if (length != file.size && !file.isRemoved()) {
            change("truncate", file.path()).number("length", length).end();
        }
        file.resize(length);
        file.modifiedMs = process.wallClock();
    }

    /** Waits for the disk. As in Linux, an interrupt does not end that. */
    void sync(Inode inode, boolean withMetadata) throws Errno {
        check(inode.device == null, Errno.EINVAL);
        mappings.reportChanges();
        if (inode.isRemoved() || process.isNeutral()) {
            return;
        }
        if (process.lone() != null) {
            Sim.fiber().stall(1 + process.lone().at(LoneProcess.Site.SYNC));
            return;
        }
        long id = ++syncsBegun;
        Sync sync = new Sync();
        syncs.put(id, sync);
        change("begin_sync", inode.path()).number("id", id).flag("metadata", withMetadata).end();
        sync.waiter.expect(Wait.Kind.DISK, inode.path());
        while (syncs.containsKey(id)) {
            sync.waiter.block(Fiber.NEVER);
        }
        check(!sync.hasFailed, Errno.EIO);
    }

    static void check(boolean holds, int otherwise) throws Errno {
        if (!holds) {
            throw new Errno(otherwise);
        }
    }

    static void checkSize(long bytes) {
        if (bytes > FILE_BYTES_MAX) {
            throw Unsupported.call("a file of more than 128 MiB");
        }
    }

    private Entry walk(Inode start, String path) throws Errno {
        Entry entry = new Entry(start, ".");
        for (int from = 0, to; from < path.length(); from = to + 1) {
            to = path.indexOf('/', from);
            to = to < 0 ? path.length() : to;
            if (to > from) {
                Inode directory = existing(follow(entry));
                check(directory.isDirectory(), Errno.ENOTDIR);
                check(to - from <= NAME_LETTERS_MAX, Errno.ENAMETOOLONG);
                entry = new Entry(directory, path.substring(from, to));
                if (directory.real != null && directory.real.isPartial && entry.inode() == null) {
                    Limit.OUTSIDE_FILES.meet(new File(directory.real.path.toString(), path.substring(from)).getPath());
                }
            }
        }
        return entry;
    }

    private Entry follow(Entry entry) throws Errno {
        if (process.lone() == null || !(entry.inode() instanceof Inode link) || link.target == null) {
            return entry;
        }
        check(++linksFollowed <= LINKS_MAX, Errno.ELOOP);
        return follow(walk(link.target.startsWith("/") ? root : entry.directory(), link.target));
    }

    private static Inode existing(Entry entry) throws Errno {
        Inode inode = entry.inode();
        check(inode != null, Errno.ENOENT);
        return inode;
    }

    private void createFolders(Path folder) {
        for (int i = 1; i <= folder.getNameCount(); i++) {
            try {
                create("/" + folder.subpath(0, i), true, 0777);
            } catch (Errno e) {
                // The folder exists, or a file is in its way, as on the real disk.
                continue;
            }
        }
    }

    private Answer change(String type, String path) {
        if (Sim.isOn()) {
            Sim.fiber().worked();
        }
        return process.output(type).text("file", path);
    }

    private void checkSpace(String path) throws Errno {
        if (fullOneIn > 0 && process.random().oneIn(fullOneIn)) {
            process.output("write_failed").text("file", path).text("error", "no_space").end();
            hasFailed = true;
            throw new Errno(Errno.ENOSPC);
        }
    }

    private Entry freeEntry(String path) throws Errno {
        Entry entry = entry(path);
        check(entry.inode() == null, Errno.EEXIST);
        check(entry.directory() != root.devices, Errno.EACCES);
        entry.directory().onAccess(Inode.WRITE);
        return entry;
    }

    private Entry namedEntry(String path) throws Errno {
        Entry entry = entry(path);
        check(!entry.name().equals(".") && !entry.name().equals(".."), Errno.EINVAL);
        check(entry.directory() != root.devices && entry.inode() != root.devices, Errno.EACCES);
        entry.directory().onAccess(Inode.WRITE);
        return entry;
    }

    private Inode newInode(boolean isDirectory) {
        Inode inode = new Inode(++inodes, isDirectory);
        inode.setTimes(process.wallClock());
        return inode;
    }
}
