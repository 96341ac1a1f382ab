package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One execution of a statement, with its parameters and with the rows that it has returned so far. */
final class Execution {
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d{1,5})");
    private static final Pattern WORK = Pattern.compile("(?i)(select|with|insert|update|delete|merge|call|commit)\\b");
    /** The driver's own queries would use up the faults. */
    private static final Pattern OF_CATALOG = Pattern.compile("(?i)\\b(pg_catalog|information_schema)\\.");
    private static final Pattern TABLE = Pattern.compile("(?i)\\b(?:into|update|from|copy) (?:only )?([\\w.\"]+)");
    /** Mappers name each column, which says little. */
    private static final Pattern MANY_COLUMNS = Pattern.compile("(?i)^select (?:[\\w.\"]+, ?){3,}[\\w.\"]+ from ");
    private static final int ROWS_KEPT = 50;
    private static final int SQL_LETTERS_MAX = 160;

    final Prepared prepared;
    /** The formats of the columns. */
    final List<Integer> formats;
    final CopyData copied = new CopyData();
    /** Whether the server waits for the data of a COPY. */
    boolean isCopying;
    /** Whether a sentence has told its writes. A cursor is completed once for each fetch. */
    boolean isTold;
    private final List<String> parameters;
    private final List<List<String>> rows = new ArrayList<>();
    private List<String> lastRow;
    private int rowCount;

    /** A statement that a client has prepared. The server names the types of its columns only once. */
    static final class Prepared {
        final List<Integer> parameterTypes;
        List<Integer> columnTypes = List.of();
        private final String sql;
        private final String table;
        private final boolean isWork;

        Prepared(String text, List<Integer> parameterTypes) {
            this.parameterTypes = parameterTypes;
            String bare = text.replaceAll("(?s)\\A(\\s*(/\\*.*?\\*/|--[^\n]*))+", "").strip().replaceAll("\\s+", " ");
            sql = MANY_COLUMNS.matcher(bare).replaceFirst("select … from ");
            Matcher named = TABLE.matcher(sql);
            table = named.find() ? named.group(1).replace("\"", "").toLowerCase(Locale.ROOT) : "";
            isWork = WORK.matcher(sql).lookingAt() && !OF_CATALOG.matcher(sql).find();
        }
    }

    Execution(Prepared prepared, List<String> parameters, List<Integer> formats) {
        this.prepared = prepared;
        this.parameters = parameters;
        this.formats = formats;
    }

    /** Whether it reads or changes the application's rows, or commits. */
    boolean isWork() {
        return prepared.isWork;
    }

    /** The first table that the statement names; empty if there is none. */
    String table() {
        return prepared.table;
    }

    int rowCount() {
        return rowCount;
    }

    void addRow(List<String> row) {
        lastRow = row;
        if (rowCount++ < ROWS_KEPT) {
            rows.add(row);
        }
    }

    /** The statement with its literals, its parameters, and the values of its rows. */
    List<String> texts() {
        Stream<String> values = Stream.concat(parameters.stream(), shownRows().stream().flatMap(List::stream));
        String withoutPlaceholders = PARAMETER.matcher(prepared.sql).replaceAll("?");
        return Stream.concat(Stream.of(withoutPlaceholders), values.filter(Objects::nonNull))
            .map(BinaryValues::withBytesAsText).toList();
    }

    /** The statement, with each parameter in its place. */
    String sql() {
        String filled = PARAMETER.matcher(prepared.sql).replaceAll(found -> {
            int index = Integer.parseInt(found.group(1)) - 1;
            boolean isKnown = index >= 0 && index < parameters.size();
            return Matcher.quoteReplacement(isKnown ? WireValues.literal(parameters.get(index)) : found.group());
        });
        return filled.length() > SQL_LETTERS_MAX ? filled.substring(0, SQL_LETTERS_MAX) + "…" : filled;
    }

    /** For example {@code 3 rows: (1, 'a'), …, (3, 'c')}. */
    String resultInWords(long count) {
        String counted = count == 0 ? "no row" : count == 1 ? "1 row" : count + " rows";
        List<List<String>> shown = shownRows();
        String first = shown.isEmpty() ? "" : ": " + inWords(shown.getFirst());
        boolean hasLast = count > 1 && (lastRow != null || shown.size() == count);
        String between = count > 2 ? ", …, " : ", ";
        String last = hasLast ? between + inWords(lastRow == null ? shown.getLast() : lastRow) : "";
        return counted + first + last;
    }

    private List<List<String>> shownRows() {
        return rows.isEmpty() ? copied.rows() : rows;
    }

    private static String inWords(List<String> row) {
        return row.stream().map(WireValues::literal).collect(Collectors.joining(", ", "(", ")"));
    }
}
