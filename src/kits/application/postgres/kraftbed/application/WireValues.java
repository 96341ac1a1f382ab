package kraftbed.application;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/** The parameters and the columns of PostgreSQL's protocol, as texts. */
final class WireValues {
    private static final int BINARY = 1;
    private static final int LETTERS_MAX = 32;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    /** The ids of types in the catalog {@code pg_type}. */
    private static final int BOOL = 16;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int NUMERIC = 1700;
    private static final int UUID_TYPE = 2950;
    private static final int DECIMALS_OF_DIGIT = 4;

    private WireValues() { }

    /** Reads a count, and so many codes of formats. */
    static List<Integer> formats(ByteBuffer from) {
        List<Integer> formats = new ArrayList<>();
        for (int left = Short.toUnsignedInt(from.getShort()); left > 0; left--) {
            formats.add((int) from.getShort());
        }
        return formats;
    }

    /** Reads a count, and so many values. A single format holds for all values. The text of NULL is null. */
    static List<String> values(ByteBuffer from, List<Integer> formats, List<Integer> types) {
        List<String> values = new ArrayList<>();
        for (int count = Short.toUnsignedInt(from.getShort()), i = 0; i < count; i++) {
            int length = from.getInt();
            byte[] bytes = new byte[Math.clamp(length, 0, from.remaining())];
            from.get(bytes);
            boolean isBinary = !formats.isEmpty() && formats.get(Math.min(i, formats.size() - 1)) == BINARY;
            values.add(length < 0 ? null : isBinary ? ofBinary(bytes, i < types.size() ? types.get(i) : 0)
                : new String(bytes, StandardCharsets.UTF_8));
        }
        return values;
    }

    /** As a literal of SQL. A long text is cut. */
    static String literal(String value) {
        if (value == null || NUMBER.matcher(value).matches()) {
            return String.valueOf(value);
        }
        return "'" + (value.length() > LETTERS_MAX + 4 ? value.substring(0, LETTERS_MAX) + "…" : value) + "'";
    }

    private static String ofBinary(byte[] bytes, int type) {
        ByteBuffer value = ByteBuffer.wrap(bytes);
        return switch (type) {
            case BOOL -> String.valueOf(value.get() != 0);
            case INT2 -> String.valueOf(value.getShort());
            case INT4 -> String.valueOf(value.getInt());
            case INT8 -> String.valueOf(value.getLong());
            case FLOAT4 -> String.valueOf(value.getFloat());
            case FLOAT8 -> String.valueOf(value.getDouble());
            case NUMERIC -> ofNumeric(value);
            case UUID_TYPE -> new UUID(value.getLong(), value.getLong()).toString();
            default -> "(" + bytes.length + " bytes)";
        };
    }

    /** The digits have the base 10,000, and the weight is the exponent of the first one. */
    private static String ofNumeric(ByteBuffer value) {
        int digits = value.getShort();
        int weight = value.getShort();
        boolean isNegative = value.getShort() != 0;
        int scale = value.getShort();
        BigDecimal sum = BigDecimal.ZERO;
        for (int i = 0; i < digits; i++) {
            sum = sum.add(BigDecimal.valueOf(value.getShort()).scaleByPowerOfTen(DECIMALS_OF_DIGIT * (weight - i)));
        }
        return (isNegative ? sum.negate() : sum).setScale(scale, RoundingMode.DOWN).toPlainString();
    }
}
