package kraftbed.application;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The data of one COPY, in either direction. A story needs only its first mebibyte. */
final class CopyData {
    private static final int BYTES_MAX = 1 << 20;
    private static final String BINARY_SIGNATURE = "PGCOPY\n\377\r\n\0";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);

    void add(byte[] more) {
        bytes.write(more, 0, Math.min(more.length, BYTES_MAX - bytes.size()));
    }

    /** A line of CSV is one value. The binary format names no types, so each value is read by its looks. */
    List<List<String>> rows() {
        if (!bytes.toString(StandardCharsets.ISO_8859_1).startsWith(BINARY_SIGNATURE)) {
            Stream<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.equals("\\."));
            return lines.map(line -> List.of(line.split("\t", -1))).toList();
        }
        List<List<String>> rows = new ArrayList<>();
        try {
            ByteBuffer rest = ByteBuffer.wrap(bytes.toByteArray()).position(BINARY_SIGNATURE.length());
            // The flags, and an extension of the header.
            rest.getInt();
            rest.get(new byte[Math.clamp(rest.getInt(), 0, BYTES_MAX)]);
            while (rest.duplicate().getShort() >= 0) {
                rows.add(WireValues.values(rest, List.of(WireValues.BINARY), List.of()));
            }
        } catch (BufferUnderflowException e) {
            // The data is cut, or the server refuses it.
            return rows;
        }
        return rows;
    }
}
