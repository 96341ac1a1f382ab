package kraftbed.application;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kraftbed.postgres.WireMessage;

/** The parameters and the columns of PostgreSQL's protocol, as texts. */
final class WireValues {
    static final int BINARY = 1;
    private static final int LETTERS_MAX = 32;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    /** A column's description has a table, a number, a type, a size, a modifier and a format. */
    private static final int BYTES_BEFORE_TYPE = 6;
    private static final int BYTES_AFTER_TYPE = 8;

    private WireValues() { }

    /** Reads a count, and so many codes of formats. */
    static List<Integer> formats(ByteBuffer from) {
        List<Integer> formats = new ArrayList<>();
        for (int left = Short.toUnsignedInt(from.getShort()); left > 0; left--) {
            formats.add((int) from.getShort());
        }
        return formats;
    }

    /** Reads the description of a row. */
    static List<Integer> columnTypes(ByteBuffer from) {
        List<Integer> types = new ArrayList<>();
        for (int left = from.getShort(); left > 0; left--) {
            WireMessage.text(from);
            types.add(from.position(from.position() + BYTES_BEFORE_TYPE).getInt());
            from.position(from.position() + BYTES_AFTER_TYPE);
        }
        return types;
    }

    /** Reads a count, and so many values. A single format holds for all values. The text of NULL is null. */
    static List<String> values(ByteBuffer from, List<Integer> formats, List<Integer> types) {
        List<String> values = new ArrayList<>();
        for (int count = Short.toUnsignedInt(from.getShort()), i = 0; i < count; i++) {
            byte[] bytes = bytes(from);
            boolean isBinary = !formats.isEmpty() && formats.get(Math.min(i, formats.size() - 1)) == BINARY;
            values.add(bytes == null ? null : isBinary ? BinaryValues.textOf(bytes, i < types.size() ? types.get(i) : 0)
                : new String(bytes, StandardCharsets.UTF_8));
        }
        return values;
    }

    /** Reads a length, and so many bytes. Returns null for NULL. */
    static byte[] bytes(ByteBuffer from) {
        int length = from.getInt();
        byte[] bytes = new byte[Math.clamp(length, 0, from.remaining())];
        from.get(bytes);
        return length < 0 ? null : bytes;
    }

    /** As a literal of SQL. A long text is cut, and a long array keeps its last element. */
    static String literal(String value) {
        if (value == null || NUMBER.matcher(value).matches()) {
            return String.valueOf(value);
        }
        String line = value.replaceAll("[\r\n]+", " ");
        int lastComma = line.lastIndexOf(',');
        boolean hasShortEnd = line.startsWith("{") && lastComma > Math.max(LETTERS_MAX, line.length() - LETTERS_MAX);
        String end = hasShortEnd ? line.substring(lastComma) : "";
        return "'" + (line.length() > LETTERS_MAX + 4 ? line.substring(0, LETTERS_MAX) + "…" + end : line) + "'";
    }
}
