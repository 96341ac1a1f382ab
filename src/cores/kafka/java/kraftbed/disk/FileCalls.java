package kraftbed.disk;

import kraftbed.misfit.Misfit;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The methods that Kafka's rewritten classes call in place of those of {@link File}, {@link Files}, {@link FileChannel}
 * and memory mappings. Each has the name of the JDK's method, and the receiver as its first argument.
 */
public final class FileCalls {
    /** Room for a segment of 8 MiB, with an entry of 12 bytes for every 4,096 bytes of records, and two to spare. */
    private static final int INDEX_BYTES_MAX = ((8 << 20) / 4096 + 2) * 12;

    private FileCalls() {
    }

    /** Stands before each call that has no method here. */
    public static void refuse(String call) {
        throw refusal(call);
    }

    static Misfit refusal(String call) {
        return new Misfit("it calls " + call + ", which the simulated disk does not have");
    }

    /** The metadata log has no setting for the size of its indexes, and Kafka makes two of 10 MiB for each segment. */
    public static int indexBytes(int configured) {
        return Math.min(configured, INDEX_BYTES_MAX);
    }

    // java.io.File

    public static boolean exists(File file) {
        return isDirectory(file) || isFile(file);
    }

    public static boolean isDirectory(File file) {
        return Folder.isDirectory(file.toPath());
    }

    public static boolean isFile(File file) {
        return isRegularFile(file.toPath());
    }

    public static boolean canRead(File file) {
        return exists(file);
    }

    /** Kafka protects a finished snapshot, and never writes to one. */
    public static boolean setReadOnly(File file) {
        return exists(file);
    }

    /** Kafka sorts by the time of a file only where its records have none. */
    public static long lastModified(File file) {
        return 0;
    }

    public static long length(File file) {
        return isFile(file) ? Folder.current().find(file.toPath()).length() : 0;
    }

    public static File[] listFiles(File directory) {
        return list(directory.toPath()).map(Path::toFile).toArray(File[]::new);
    }

    public static boolean createNewFile(File file) {
        boolean isNew = !exists(file);
        Folder.current().findOrCreate(file.toPath());
        return isNew;
    }

    public static boolean delete(File file) {
        return deleteIfExists(file.toPath());
    }

    // java.nio.file.Files

    public static boolean exists(Path path, LinkOption... options) {
        return exists(path.toFile());
    }

    public static boolean isRegularFile(Path path, LinkOption... options) {
        return Folder.current().find(path) != null;
    }

    public static Stream<Path> list(Path directory) {
        return Folder.current().list(directory).stream();
    }

    public static DirectoryStream<Path> newDirectoryStream(Path directory) {
        List<Path> paths = Folder.current().list(directory);
        return new DirectoryStream<>() {
            @Override public Iterator<Path> iterator() {
                return paths.iterator();
            }

            @Override public void close() { }
        };
    }

    public static byte[] readAllBytes(Path path) throws IOException {
        return Folder.current().open(path).copy();
    }

    public static BufferedReader newBufferedReader(Path path, Charset charset) throws IOException {
        ByteArrayInputStream content = new ByteArrayInputStream(readAllBytes(path));
        return new BufferedReader(new InputStreamReader(content, charset.newDecoder()));
    }

    public static Path createDirectories(Path directory, FileAttribute<?>... attributes) {
        if (!Folder.isDirectory(directory))
            throw refusal("Files.createDirectories(" + directory + ")");
        return directory;
    }

    public static Path createFile(Path path, FileAttribute<?>... attributes) throws IOException {
        Folder.current().create(path);
        return path;
    }

    /** The JDK puts a random number between prefix and suffix. Here it is the first number that gives a new name. */
    public static Path createTempFile(Path directory, String prefix, String suffix, FileAttribute<?>... attributes)
        throws IOException {
        int number = 0;
        while (exists(directory.resolve(prefix + number + suffix)))
            number++;
        return createFile(directory.resolve(prefix + number + suffix));
    }

    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        if (from.equals(to))
            return to;
        // Both ATOMIC_MOVE and REPLACE_EXISTING replace a file.
        if (options.length == 0 && exists(to))
            throw new FileAlreadyExistsException(to.toString());
        Folder.current().rename(from, to);
        return to;
    }

    public static void delete(Path path) throws IOException {
        Folder.current().open(path);
        deleteIfExists(path);
    }

    public static boolean deleteIfExists(Path path) {
        return Folder.current().remove(path);
    }

    // java.nio.channels.FileChannel

    public static FileChannel open(Path path, OpenOption... given) throws IOException {
        Folder folder = Folder.current();
        if (Folder.isDirectory(path))
            return new Channel(path.equals(Folder.PATH) ? folder::syncNames : () -> { });
        List<OpenOption> options = List.of(given);
        if (options.contains(StandardOpenOption.SYNC) || options.contains(StandardOpenOption.DSYNC))
            throw refusal("FileChannel.open with " + options);
        Inode file = options.contains(StandardOpenOption.CREATE_NEW) ? folder.create(path)
            : options.contains(StandardOpenOption.CREATE) ? folder.findOrCreate(path)
            : folder.open(path);
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING))
            file.resize(0);
        return new Channel(file).position(options.contains(StandardOpenOption.APPEND) ? file.length() : 0);
    }

    // Memory mappings, which Kafka has for its indexes. A mapping is a copy of the file, and each put is also written.

    public static ByteBuffer map(FileChannel channel, FileChannel.MapMode mode, long at, long size) throws IOException {
        Inode file = ((Channel) channel).file();
        if (at != 0 || size != file.length())
            throw refusal("FileChannel.map for a part of a file");
        ByteBuffer mapping = ByteBuffer.wrap(file.copy());
        Folder.current().mappings.put(mapping, file);
        return mapping;
    }

    public static void unmap(String name, ByteBuffer mapping) {
        Folder.current().mappings.remove(mapping);
    }

    public static ByteBuffer putInt(ByteBuffer mapping, int value) {
        return writeLast(mapping.putInt(value), Integer.BYTES);
    }

    public static ByteBuffer putLong(ByteBuffer mapping, long value) {
        return writeLast(mapping.putLong(value), Long.BYTES);
    }

    /** Like the JDK, it does nothing for an empty mapping. */
    public static ByteBuffer force(ByteBuffer mapping) {
        if (mapping.capacity() > 0)
            Folder.current().mappings.get(mapping).sync();
        return mapping;
    }

    private static ByteBuffer writeLast(ByteBuffer mapping, int count) {
        int at = mapping.position() - count;
        Folder.current().mappings.get(mapping).write(mapping.slice(at, count), at);
        return mapping;
    }
}
