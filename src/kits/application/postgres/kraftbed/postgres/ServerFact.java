package kraftbed.postgres;

import java.nio.ByteBuffer;
import java.util.Locale;

/**
 * A step of a backend, as {@code facts.c} tells it.
 *
 * @param rows null unless the kind is {@code WRITES}
 */
public record ServerFact(Kind kind, Rows rows) {
    private static final int WORDS_OF_WRITE = 5;

    /** A part of a transaction can be undone alone. {@code HAS_ID} comes before the end of a writing transaction. */
    public enum Kind { WRITES, HAS_ID, COMMITS, ABORTS, PREPARES, BEGINS_PART, KEEPS_PART, UNDOES_PART, CREATES_ROLE }

    /** The rows of one table that the backend has written since its last fact. */
    public record Rows(String table, long inserted, long updated, long deleted) { }

    public static ServerFact of(WireMessage message) {
        String[] words = WireMessage.text(ByteBuffer.wrap(message.body())).split(" ", WORDS_OF_WRITE);
        Kind kind = Kind.valueOf(words[0].toUpperCase(Locale.ROOT));
        return new ServerFact(kind, kind != Kind.WRITES ? null
            : new Rows(words[4], Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3])));
    }
}
