package kraftbed.disk;

import kraftbed.misfit.Misfit;

import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's directory as its process sees it, in memory. Each change becomes an output of the protocol, in the order in
 * which Kafka makes it. The simulator decides which of them survive.
 */
public final class Folder {
    /** Takes an output: its type, and its fields as name, value, name, value. */
    public interface Outputs {
        void tell(String type, Object... fields);
    }

    /** Is told of the changes of files, and may make further ones. A name is that of a file in this folder. */
    public interface Watcher {
        void beforeCreation(String name);

        void beforeRename(String name);

        void afterRename(String former);

        void afterSyncOfNames();

        void beforeWrite(Inode file, ByteBuffer bytes);

        void afterTruncation(Inode file);
    }

    private record Removed(String name, Inode file) { }

    /** The same for all nodes. It does not exist on the machine. */
    public static final Path PATH = Path.of("/simulated/__cluster_metadata-0");

    /** That of the node which runs. Kafka's calls name only a path. */
    private static Folder current;

    /** Must be set before the first change. */
    public Watcher watcher;
    /** The file behind each buffer that Kafka takes for a memory mapping. */
    final Map<ByteBuffer, Inode> mappings = new IdentityHashMap<>();
    final Outputs outputs;
    private final TreeMap<String, Inode> files = new TreeMap<>();
    /** Whether a name may not be durable. An earlier process may have left such names. */
    private boolean hasUnsyncedNames = true;
    private final List<Removed> removed = new ArrayList<>();
    private boolean isFull;

    public Folder(Map<String, byte[]> contents, Outputs outputs) {
        this.outputs = outputs;
        contents.forEach((name, bytes) -> files.put(name, new Inode(name, bytes, this)));
    }

    /** Kafka's file operations go to this folder from here on. */
    public void enter() {
        current = this;
    }

    /** Writes to a channel fail during this work. */
    public void whileFull(Runnable work) {
        isFull = true;
        try {
            work.run();
        } finally {
            isFull = false;
        }
    }

    /** The names with this ending, ascending. */
    public List<String> names(String ending) {
        return files.keySet().stream().filter(name -> name.endsWith(ending)).toList();
    }

    /** The length of all files with this ending. */
    public long bytes(String ending) {
        return names(ending).stream().mapToLong(name -> files.get(name).length()).sum();
    }

    /** The former names of the files that only an open channel keeps on the disk. */
    public List<String> removedButOpen() {
        removed.removeIf(it -> it.file.channels == 0);
        return removed.stream().map(Removed::name).toList();
    }

    boolean isFull() {
        return isFull;
    }

    static Folder current() {
        return current;
    }

    /** Whether this is the node's directory, or one above it. */
    static boolean isDirectory(Path path) {
        return PATH.startsWith(path);
    }

    Inode create(Path path) throws FileAlreadyExistsException {
        if (find(path) != null)
            throw new FileAlreadyExistsException(path.toString());
        return findOrCreate(path);
    }

    Inode findOrCreate(Path path) {
        Inode file = find(path);
        if (file == null) {
            watcher.beforeCreation(name(path));
            file = new Inode(name(path), new byte[0], this);
            files.put(file.name, file);
            changeNames("write", "file", file.name, "at", 0, "bytes", new byte[0]);
        }
        return file;
    }

    void rename(Path from, Path to) throws NoSuchFileException {
        Inode file = open(from);
        watcher.beforeRename(file.name);
        files.remove(file.name);
        file.name = name(to);
        Inode replaced = files.put(file.name, file);
        if (replaced != null)
            replaced.name = null;
        changeNames("rename", "file", name(from), "to", file.name);
        watcher.afterRename(name(from));
    }

    /** Returns whether there was such a file. */
    boolean remove(Path path) {
        Inode file = files.remove(name(path));
        if (file != null) {
            removed.add(new Removed(file.name, file));
            file.name = null;
            changeNames("remove", "file", name(path));
        }
        return file != null;
    }

    public void syncNames() {
        if (hasUnsyncedNames)
            outputs.tell("sync_names");
        hasUnsyncedNames = false;
        watcher.afterSyncOfNames();
    }

    /** The file, or null. */
    public Inode find(Path path) {
        return isDirectory(path) ? null : files.get(name(path));
    }

    Inode open(Path path) throws NoSuchFileException {
        Inode file = find(path);
        if (file == null)
            throw new NoSuchFileException(path.toString());
        return file;
    }

    List<Path> list(Path directory) {
        if (!PATH.equals(directory))
            throw new Misfit("it lists " + directory + ", and only " + PATH + " is simulated");
        return files.keySet().stream().map(PATH::resolve).toList();
    }

    private void changeNames(String type, Object... fields) {
        hasUnsyncedNames = true;
        outputs.tell(type, fields);
    }

    private static String name(Path path) {
        if (!PATH.equals(path.getParent()))
            throw new Misfit("it uses " + path + ", and only the files in " + PATH + " are simulated");
        return path.getFileName().toString();
    }
}
