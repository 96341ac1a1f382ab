package kraftbed.jvm.json;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/** A line of JSON for the simulator. The kit has no library, which could conflict with those of a server. */
public final class Answer {
    private byte[] line = new byte[1 << 16];
    private int length;

    /** Begins an output in a list. */
    public Answer begin(String type) {
        return open('{').text("type", type);
    }

    public void end() {
        close('}');
    }

    /** Begins an object or a list. */
    public Answer open(char bracket) {
        return separate().put(bracket);
    }

    public Answer close(char bracket) {
        return put(bracket);
    }

    /** Begins a field whose value follows. */
    public Answer name(String name) {
        return separate().quote(name).put(':');
    }

    public Answer number(String name, long number) {
        return name(name).ascii(Long.toString(number));
    }

    public Answer text(String name, String text) {
        return name(name).quote(text);
    }

    public Answer flag(String name, boolean isOn) {
        return name(name).ascii(Boolean.toString(isOn));
    }

    public Answer bytes(String name, byte[] bytes) {
        return name(name).value(bytes);
    }

    /** Writes a map, an iterable, bytes, a number, a boolean or null. Anything else becomes text. */
    public Answer value(Object value) {
        return switch (value) {
            case null -> separate().ascii("null");
            case Map<?, ?> fields -> open('{').fields(fields).close('}');
            case Iterable<?> elements -> {
                open('[');
                elements.forEach(this::value);
                yield close(']');
            }
            case byte[] bytes -> separate().put('"').put(Base64.getEncoder().encode(bytes)).put('"');
            case Number _, Boolean _ -> separate().ascii(value.toString());
            default -> separate().quote(value.toString());
        };
    }

    public Answer fields(Map<?, ?> fields) {
        fields.forEach((name, value) -> name(name.toString()).value(value));
        return this;
    }

    /** Sends the line, and begins the next. */
    public void send(OutputStream to) throws IOException {
        put('\n');
        to.write(line, 0, length);
        clear();
    }

    public void clear() {
        length = 0;
    }

    private Answer separate() {
        int last = length == 0 ? '[' : line[length - 1];
        return last == '[' || last == '{' || last == ':' ? this : put(',');
    }

    private Answer quote(String text) {
        put('"');
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter >= ' ' && letter < 0x7F && letter != '"' && letter != '\\') {
                put(letter);
                continue;
            }
            int point = text.codePointAt(i);
            i += Character.charCount(point) - 1;
            // JSON cannot hold half of a surrogate pair.
            for (char unit : Character.toChars(Character.getType(point) == Character.SURROGATE ? 0xFFFD : point)) {
                ascii("\\u").ascii(Integer.toHexString(0x10000 | unit).substring(1));
            }
        }
        return put('"');
    }

    private Answer ascii(String text) {
        for (int i = 0; i < text.length(); i++) {
            put(text.charAt(i));
        }
        return this;
    }

    private Answer put(char letter) {
        reserve(1);
        line[length++] = (byte) letter;
        return this;
    }

    private Answer put(byte[] bytes) {
        reserve(bytes.length);
        System.arraycopy(bytes, 0, line, length, bytes.length);
        length += bytes.length;
        return this;
    }

    private void reserve(int more) {
        if (length + more > line.length) {
            line = Arrays.copyOf(line, 2 * (length + more));
        }
    }
}
