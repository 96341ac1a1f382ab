package example;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** The server's file. Each append is one record: its length, its checksum, and its entries. */
final class Log {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final List<Entry> entries = new ArrayList<>();
    private final FileOutputStream file;

    /** Copies the intact records to a new file. The old one may end in a torn write, or in one that is not durable. */
    Log(Path folder) throws IOException {
        Path name = folder.resolve("log");
        Path copy = folder.resolve("log.new");
        List<Entry> intact = Files.exists(name) ? parse(ByteBuffer.wrap(Files.readAllBytes(name))) : List.of();
        file = new FileOutputStream(copy.toFile());
        append(intact);
        Files.move(copy, name, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(folder)) {
            directory.force(true);
        }
    }

    /** Returns when the entries are durable. A crash leaves all of them, or none. */
    void append(List<Entry> added) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Entry.write(new DataOutputStream(bytes), added);
        byte[] body = bytes.toByteArray();
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + body.length);
        file.write(record.putInt(body.length).putInt(checksum(body)).put(body).array());
        file.getFD().sync();
        entries.addAll(added);
    }

    int size() {
        return entries.size();
    }

    List<Entry> from(int position) {
        return List.copyOf(entries.subList(Math.min(position, size()), size()));
    }

    /** The last value of the key. */
    byte[] find(String key) {
        for (int i = size() - 1; i >= 0; i--) {
            if (entries.get(i).key().equals(key)) {
                return entries.get(i).value();
            }
        }
        return null;
    }

    private static List<Entry> parse(ByteBuffer content) throws IOException {
        List<Entry> intact = new ArrayList<>();
        while (content.remaining() >= HEADER_BYTES) {
            int length = content.getInt();
            int checksum = content.getInt();
            // A lost sector reads as zeros, and the checksum of no bytes is zero, too.
            if (length <= 0 || length > content.remaining()) {
                break;
            }
            byte[] body = new byte[length];
            content.get(body);
            if (checksum != checksum(body)) {
                break;
            }
            intact.addAll(Entry.read(new DataInputStream(new ByteArrayInputStream(body))));
        }
        return intact;
    }

    private static int checksum(byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
