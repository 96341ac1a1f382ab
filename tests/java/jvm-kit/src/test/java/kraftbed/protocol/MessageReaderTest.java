package kraftbed.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageReaderTest {
    @Test
    void readsEachKindOfValue() throws IOException {
        List<Message> line = readerOf("""
            [{"connection":-12,"voters":[0,2],"settings":{"log":true},"text":"a\\"\\n\\u0001é","bytes":"AQI="},{}]
            """).nextLine();
        Message first = line.getFirst();
        assertEquals(-12, first.number("connection"));
        assertEquals(List.of(0, 2), first.nodes("voters"));
        assertTrue(first.message("settings").isOn("log"));
        assertEquals("a\"\n\u0001é", first.text("text"));
        assertArrayEquals(new byte[] {1, 2}, first.bytes("bytes"));
        assertFalse(line.get(1).message("settings").has("log"));
    }

    @Test
    void readsALongLineAndThenTheEnd() throws IOException {
        String text = "x".repeat(200_000);
        MessageReader reader = readerOf("[{\"text\":\"" + text + "\"}]\n");
        assertEquals(text, reader.nextLine().getFirst().text("text"));
        assertNull(reader.nextLine());
    }

    @Test
    void refusesOtherText() {
        assertThrows(IllegalArgumentException.class, readerOf("hello\n")::nextLine);
        assertThrows(IllegalArgumentException.class, readerOf("[{\"type\":\"hel\n")::nextLine);
    }

    private static MessageReader readerOf(String input) {
        return new MessageReader(new ByteArrayInputStream(input.getBytes(UTF_8)));
    }
}
