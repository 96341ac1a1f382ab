package kraftbed.jvm.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.SoftReference;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;

/**
 * A real file or folder with which the disk of each test begins. It is read when a run first needs it, and is never
 * written. A folder above the shown paths has only the names that lead to those paths.
 */
public final class RealFile {
    private static final int BLOCK_BYTES = 1 << 16;

    final Path path;
    /** Whether the real folder may have further names. */
    final boolean isPartial;
    boolean isDirectory = true;
    int permissions = 0755;
    long size;
    /** Null unless it is a symbolic link. */
    String target;
    private final View view;
    private Map<String, RealFile> children;
    private SoftReference<Block> lastRead;

    private record View(List<Path> shown, String hidden) {
        boolean shows(Path path) {
            return shown.stream().anyMatch(path::startsWith);
        }
    }

    private record Block(long at, byte[] bytes) { }

    private RealFile(Path path, View view) {
        this.path = path;
        this.view = view;
        isPartial = !view.shows(path);
    }

    /** The folder {@code /}. The shown paths are absolute. Each folder lacks the hidden name. */
    public static RealFile root(List<Path> shown, String hidden) {
        return new RealFile(Path.of("/"), new View(shown, hidden));
    }

    Map<String, RealFile> children() {
        children = children == null ? Sim.unhooked(this::list) : children;
        return children;
    }

    /** Fills the array, which must end within the file. */
    void read(long at, byte[] into) {
        Block block = lastRead == null ? null : lastRead.get();
        if (block == null || at < block.at || at + into.length > block.at + block.bytes.length) {
            block = Sim.unhooked(() -> readBlock(at, (int) Math.min(size - at, Math.max(into.length, BLOCK_BYTES))));
        }
        if (block == null) {
            throw Unsupported.call("the file " + path + ", which is unreadable or has changed since the first run");
        }
        System.arraycopy(block.bytes, (int) (at - block.at), into, 0, into.length);
    }

    /** A channel would notice an interrupt of the simulated thread. */
    private Block readBlock(long at, int length) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            Block block = new Block(at, new byte[length]);
            file.seek(at);
            file.readFully(block.bytes);
            lastRead = new SoftReference<>(block);
            return block;
        } catch (IOException e) {
            return null;
        }
    }

    private Map<String, RealFile> list() {
        Stream<String> names = isPartial
            ? view.shown.stream().filter(it -> it.startsWith(path)).map(it -> "" + it.getName(path.getNameCount()))
            : Stream.ofNullable(path.toFile().list()).flatMap(Stream::of);
        Map<String, RealFile> found = new TreeMap<>();
        names.distinct().forEach(name -> {
            RealFile child = new RealFile(path.resolve(name), view);
            boolean isHidden = name.equals(view.hidden)
                && view.shown.stream().noneMatch(it -> it.startsWith(child.path));
            if (child.isPartial || !isHidden && child.tryDescribe()) {
                found.put(name, child);
            }
        });
        return found;
    }

    /** False for a pipe, a socket, or a file that is gone. A link that leaves the shown paths stands for its target. */
    private boolean tryDescribe() {
        // The running test may have mocked the class Files.
        FileSystemProvider files = path.getFileSystem().provider();
        try {
            if (files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isSymbolicLink()
                && files.readSymbolicLink(path) instanceof Path link
                && (!files.exists(path) || view.shows(path.getParent().toRealPath().resolve(link).normalize()))) {
                target = link.toString();
            }
            LinkOption[] options = target == null ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
            Map<String, Object> found = files.readAttributes(path, "unix:mode,size,isDirectory,isOther", options);
            isDirectory = (Boolean) found.get("isDirectory");
            permissions = (Integer) found.get("mode") & 07777;
            size = (Long) found.get("size");
            return !(Boolean) found.get("isOther");
        } catch (IOException e) {
            return false;
        }
    }
}
