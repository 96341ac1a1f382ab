package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A map of strings that stands in for an application's database. Each call takes some time. During the faults, a call
 * may throw {@link Unavailable}, before or after it has taken effect.
 *
 * <p>For a promise, each committed change of a row is one result. Writing the same value again is no change.
 */
public class Database extends Output<Database.Row> {
    /** The value is null if the row has been removed. */
    public record Row(String key, String value) { }

    /** The caller cannot know whether its call has taken effect. */
    public static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable(String database) {
            super("the connection to the database " + database + " is lost");
        }
    }

    Database(String name) {
        super(name);
    }

    /** Reads and changes the rows atomically. The code runs again after a conflict; its exception changes nothing. */
    public <T> T transaction(Function<Map<String, String>, T> code) {
        throw new IllegalStateException("only an application and afterFaults can use the database " + name);
    }

    /** Null if the row is missing. */
    public String get(String key) {
        return transaction(rows -> rows.get(key));
    }

    public void put(String key, String value) {
        transaction(rows -> rows.put(key, value));
    }

    /** A copy of all rows. */
    public Map<String, String> rows() {
        return transaction(TreeMap::new);
    }

    @Override
    List<Row> results() {
        return List.of();
    }

    @Override
    Object valueOf(Row row) {
        return row.value;
    }

    @Override
    int partitionOf(Row row) {
        return 0;
    }

    @Override
    String inWords(Row row) {
        return "the row " + pair(row.key, row.value);
    }
}
