package kraftbed.application;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Values in PostgreSQL's binary format, as texts. */
final class BinaryValues {
    /** The ids of types in the catalog {@code pg_type}. */
    private static final int UNKNOWN = 0;
    private static final int BOOL = 16;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int OID = 26;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int DATE = 1082;
    private static final int TIME = 1083;
    private static final int TIMESTAMP = 1114;
    private static final int TIMESTAMPTZ = 1184;
    private static final int NUMERIC = 1700;
    private static final int UUID_TYPE = 2950;
    private static final int JSONB = 3802;
    /** The arrays of these types, and of bytea, the texts and json. */
    private static final Set<Integer> ARRAYS = Set.of(199, 1000, 1001, 1005, 1007, 1009, 1014, 1015, 1016, 1021, 1022,
        1028, 1115, 1182, 1183, 1185, 1231, 2951, 3807);
    private static final Pattern HEX_BYTES = Pattern.compile("\\\\x((?:\\p{XDigit}{2})++)");
    private static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final int DECIMALS_OF_DIGIT = 4;
    private static final int NEGATIVE = 0x4000;
    private static final int NOT_A_NUMBER = 0xC000;
    private static final int INFINITY = 0xD000;

    private BinaryValues() { }

    /** The type is 0 if no message has named it. */
    static String textOf(byte[] bytes, int type) {
        try {
            return ofType(bytes, type);
        } catch (BufferUnderflowException | DateTimeException | ArithmeticException e) {
            return ofBytes(bytes);
        }
    }

    /** The text format has bytea in hexadecimal digits, which would hide the id of a record. */
    static String withBytesAsText(String text) {
        return !text.contains("\\x") ? text : HEX_BYTES.matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(ofBytes(HexFormat.of().parseHex(found.group(1)))));
    }

    private static String ofType(byte[] bytes, int type) {
        ByteBuffer value = ByteBuffer.wrap(bytes);
        return switch (type) {
            case BOOL -> String.valueOf(value.get() != 0);
            case INT2 -> String.valueOf(value.getShort());
            case INT4 -> String.valueOf(value.getInt());
            case OID -> Integer.toUnsignedString(value.getInt());
            case INT8 -> String.valueOf(value.getLong());
            case FLOAT4 -> String.valueOf(value.getFloat());
            case FLOAT8 -> String.valueOf(value.getDouble());
            case NUMERIC -> ofNumeric(value);
            case UUID_TYPE -> new UUID(value.getLong(), value.getLong()).toString();
            case DATE -> EPOCH.toLocalDate().plusDays(value.getInt()).toString();
            case TIME -> LocalTime.MIDNIGHT.plus(value.getLong(), ChronoUnit.MICROS).toString();
            case TIMESTAMP -> EPOCH.plus(value.getLong(), ChronoUnit.MICROS).toString();
            case TIMESTAMPTZ -> EPOCH.plus(value.getLong(), ChronoUnit.MICROS) + "Z";
            // Its first byte is a version.
            case JSONB -> afterVersion(bytes);
            case UNKNOWN -> byLooks(bytes);
            default -> ARRAYS.contains(type) ? ofArray(value) : ofBytes(bytes);
        };
    }

    private static String afterVersion(byte[] bytes) {
        return bytes.length == 0 ? "" : new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8);
    }

    /** Texts, json and bytea are their bytes. Those that are no text are written as PostgreSQL writes bytea. */
    private static String ofBytes(byte[] bytes) {
        return isText(bytes) ? new String(bytes, StandardCharsets.UTF_8) : "\\x" + HexFormat.of().formatHex(bytes);
    }

    /** Only leading zero bytes tell a number from other bytes. */
    private static String byLooks(byte[] bytes) {
        boolean isNumber = (bytes.length == Integer.BYTES || bytes.length == Long.BYTES) && bytes[0] == 0;
        return isNumber ? ofType(bytes, bytes.length == Long.BYTES ? INT8 : INT4) : ofBytes(bytes);
    }

    private static boolean isText(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).chars()
            .noneMatch(it -> it == '\uFFFD' || Character.isISOControl(it) && "\t\r\n".indexOf(it) < 0);
    }

    /** The elements of all dimensions stand in one list. */
    private static String ofArray(ByteBuffer value) {
        int dimensions = value.getInt();
        // Whether it has a null.
        value.getInt();
        int type = value.getInt();
        for (int i = 0; i < dimensions; i++) {
            // The length and the first index.
            value.getLong();
        }
        StringJoiner elements = new StringJoiner(",", "{", "}");
        while (value.hasRemaining()) {
            byte[] element = WireValues.bytes(value);
            elements.add(element == null ? "NULL" : textOf(element, ARRAYS.contains(type) ? UNKNOWN : type));
        }
        return elements.toString();
    }

    /** The digits have the base 10,000, and the weight is the exponent of the first one. */
    private static String ofNumeric(ByteBuffer value) {
        int digits = value.getShort();
        int weight = value.getShort();
        int sign = Short.toUnsignedInt(value.getShort());
        int scale = value.getShort();
        if (sign >= NOT_A_NUMBER) {
            return sign == NOT_A_NUMBER ? "NaN" : sign == INFINITY ? "Infinity" : "-Infinity";
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (int i = 0; i < digits; i++) {
            sum = sum.add(BigDecimal.valueOf(value.getShort()).scaleByPowerOfTen(DECIMALS_OF_DIGIT * (weight - i)));
        }
        return (sign == NEGATIVE ? sum.negate() : sum).setScale(scale, RoundingMode.DOWN).toPlainString();
    }
}
