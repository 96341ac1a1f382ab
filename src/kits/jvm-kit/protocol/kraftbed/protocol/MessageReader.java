package kraftbed.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads lines of JSON as the simulator writes them: without spaces, and with whole numbers. */
public final class MessageReader {
    /** The JDK allocates native memory for a larger read. */
    private static final int READ_BYTES = 8192;

    private final InputStream from;
    private byte[] line = new byte[1 << 16];
    private int length;
    private int at;

    public MessageReader(InputStream from) {
        this.from = from;
    }

    /** The messages of the next line, or null at the end of the input. */
    public List<Message> nextLine() throws IOException {
        if (!fill()) {
            return null;
        }
        List<Message> messages = new ArrayList<>();
        if (value() instanceof List<?> all) {
            all.forEach(message -> messages.add((Message) message));
        }
        return messages;
    }

    /** The simulator sends its next line only after the answer, so a read never has a part of that one. */
    private boolean fill() throws IOException {
        length = 0;
        at = 0;
        for (int count; (count = from.read(line, length, Math.min(READ_BYTES, line.length - length))) > 0;) {
            length += count;
            if (line[length - 1] == '\n') {
                return true;
            } else if (length == line.length) {
                line = Arrays.copyOf(line, 2 * length);
            }
        }
        return false;
    }

    private Object value() {
        return switch (take()) {
            case '{' -> object();
            case '[' -> list();
            case '"' -> text();
            case 't' -> skip("rue", true);
            case 'f' -> skip("alse", false);
            case 'n' -> skip("ull", null);
            default -> number();
        };
    }

    private Message object() {
        Map<String, Object> fields = new HashMap<>();
        while (!takes('}')) {
            String name = (String) value();
            takes(':');
            fields.put(name, value());
            takes(',');
        }
        return new Message(fields);
    }

    private List<Object> list() {
        List<Object> list = new ArrayList<>();
        while (!takes(']')) {
            list.add(value());
            takes(',');
        }
        return list;
    }

    private String text() {
        int first = at;
        while (at < length && line[at] != '"' && line[at] != '\\') {
            at++;
        }
        String plain = new String(line, first, at - first, StandardCharsets.UTF_8);
        if (take() == '"') {
            return plain;
        }
        char letter = (char) take();
        if (letter == 'u') {
            letter = (char) Integer.parseInt(new String(line, at, 4, StandardCharsets.US_ASCII), 16);
            at += 4;
        } else if ("bfnrt".indexOf(letter) >= 0) {
            letter = "\b\f\n\r\t".charAt("bfnrt".indexOf(letter));
        }
        return plain + letter + text();
    }

    private Long number() {
        boolean isNegative = line[--at] == '-' && takes('-');
        int first = at;
        long number = 0;
        while (at < length && line[at] >= '0' && line[at] <= '9') {
            number = 10 * number + line[at++] - '0';
        }
        if (at == first) {
            throw malformed();
        }
        return isNegative ? -number : number;
    }

    private Object skip(String rest, Object value) {
        at += rest.length();
        return value;
    }

    private boolean takes(char letter) {
        boolean isThere = at < length && line[at] == letter;
        at += isThere ? 1 : 0;
        return isThere;
    }

    private byte take() {
        if (at >= length) {
            throw malformed();
        }
        return line[at++];
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException(
            "byte " + at + " of a line of standard input is unexpected; run this core with kraftbed");
    }
}
