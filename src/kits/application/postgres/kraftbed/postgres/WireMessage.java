package kraftbed.postgres;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A message of PostgreSQL's protocol 3: a letter for its type, a length that counts itself, and a body. */
public record WireMessage(char type, byte[] body) {
    public static final char READY = 'Z';
    public static final char ERROR = 'E';
    /** See {@link ServerFact}. */
    public static final char FACT = '#';
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int HEAD_BYTES = 1 + Integer.BYTES;

    /** Cuts bytes into messages. */
    public static final class Splitter {
        private byte[] rest = {};

        public List<WireMessage> add(byte[] bytes) {
            ByteBuffer all = ByteBuffer.allocate(rest.length + bytes.length).put(rest).put(bytes).flip();
            List<WireMessage> messages = new ArrayList<>();
            while (all.remaining() >= HEAD_BYTES && all.remaining() > all.getInt(all.position() + 1)) {
                char letter = (char) all.get();
                byte[] content = new byte[all.getInt() - Integer.BYTES];
                all.get(content);
                messages.add(new WireMessage(letter, content));
            }
            rest = Arrays.copyOfRange(all.array(), all.position(), all.limit());
            return messages;
        }
    }

    /** Reads a length, and the bytes behind it. */
    public static byte[] readBody(DataInputStream from) throws IOException {
        int length = from.readInt() - Integer.BYTES;
        byte[] body = from.readNBytes(Math.max(0, length));
        if (body.length != length) {
            throw new EOFException();
        }
        return body;
    }

    public static byte[] withLength(byte[] body) {
        return ByteBuffer.allocate(Integer.BYTES + body.length).putInt(Integer.BYTES + body.length).put(body).array();
    }

    /** As in PostgreSQL, the default for the database is the name of the user. */
    public static Map<String, String> parametersOfStartup(byte[] body) {
        ByteBuffer rest = ByteBuffer.wrap(body).position(Math.min(body.length, Integer.BYTES));
        Map<String, String> parameters = new TreeMap<>();
        for (String name = text(rest); !name.isEmpty(); name = text(rest)) {
            parameters.put(name, text(rest));
        }
        parameters.putIfAbsent("database", parameters.getOrDefault("user", ""));
        return parameters;
    }

    /** The first message of a session of this role. */
    public static byte[] startup(Map<String, String> parameters, String role) {
        Map<String, String> all = new TreeMap<>(parameters);
        all.put("user", role);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(PROTOCOL_3).array());
        all.forEach((name, value) -> body.writeBytes((name + '\0' + value + '\0').getBytes(StandardCharsets.UTF_8)));
        body.write(0);
        return withLength(body.toByteArray());
    }

    /** Reads a text up to its zero byte. */
    public static String text(ByteBuffer from) {
        int begin = from.position();
        int length = 0;
        while (from.hasRemaining() && from.get() != 0) {
            length++;
        }
        return new String(from.array(), begin, length, StandardCharsets.UTF_8);
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(HEAD_BYTES + body.length).put((byte) type).put(withLength(body)).array();
    }

    /** The SQLSTATE of an error, its message, and its detail. */
    public String errorInWords() {
        Map<Character, String> fields = fieldsOfError();
        String detail = fields.containsKey('D') ? ": " + fields.get('D') : "";
        return ("error " + fields.get('C') + ", " + fields.get('M') + detail).replaceAll("\\s+", " ");
    }

    /** The message of an error alone. */
    public String errorMessage() {
        return fieldsOfError().getOrDefault('M', "");
    }

    private Map<Character, String> fieldsOfError() {
        ByteBuffer rest = ByteBuffer.wrap(body);
        Map<Character, String> fields = new HashMap<>();
        for (String field = text(rest); !field.isEmpty(); field = text(rest)) {
            fields.put(field.charAt(0), field.substring(1));
        }
        return fields;
    }
}
