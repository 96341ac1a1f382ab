package kraftbed.application;

import java.util.HexFormat;
import java.util.List;

/**
 * A place for the results of an application: a {@link Topic}, a {@link SqlDatabase#query}, the requests of an
 * {@link HttpService}, or a {@link Database}.
 *
 * @param <R> one result
 */
public abstract class Output<R> {
    final String name;

    Output(String name) {
        this.name = name;
    }

    /** The committed results. Those of one {@link #partitionOf partition} are in their order. */
    abstract List<R> results();

    abstract Object valueOf(R result);

    abstract int partitionOf(R result);

    abstract String inWords(R result);

    /** Texts are quoted, and long ones are cut. */
    static String pair(Object key, Object value) {
        return (key == null ? "" : word(key) + "=") + word(value);
    }

    private static String word(Object value) {
        String text = value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
        text = text.length() > 80 ? text.substring(0, 80) + "…" : text;
        return value instanceof String ? '"' + text + '"' : text;
    }
}
