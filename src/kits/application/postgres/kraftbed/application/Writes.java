package kraftbed.application;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import kraftbed.postgres.ServerFact;

/** Rows that the server has counted, in words. */
final class Writes {
    private Writes() { }

    /** For example {@code inserts 2 rows into a and deletes 1 row from b}. Empty without rows. */
    static String inWords(List<ServerFact.Rows> all) {
        Map<String, List<ServerFact.Rows>> byTable = new LinkedHashMap<>();
        all.forEach(rows -> byTable.computeIfAbsent(rows.table(), _ -> new ArrayList<>()).add(rows));
        List<String> parts = new ArrayList<>();
        byTable.forEach((table, own) -> {
            add(parts, "inserts", sum(own, ServerFact.Rows::inserted), "into " + table);
            add(parts, "updates", sum(own, ServerFact.Rows::updated), "of " + table);
            add(parts, "deletes", sum(own, ServerFact.Rows::deleted), "from " + table);
        });
        String last = parts.isEmpty() ? "" : parts.removeLast();
        return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
    }

    /** Whether a statement with this tag and table says the same by itself, as an insert without a trigger does. */
    static boolean areObvious(List<ServerFact.Rows> all, String tag, String table) {
        if (all.size() != 1 || !table.replaceFirst(".*\\.", "").equals(all.getFirst().table())) {
            return false;
        }
        ServerFact.Rows rows = all.getFirst();
        long count = rows.inserted() + rows.updated() + rows.deleted();
        return count == rows.inserted() && (tag.equals("INSERT 0 " + count) || tag.equals("COPY " + count))
            || count == rows.updated() && tag.equals("UPDATE " + count)
            || count == rows.deleted() && tag.equals("DELETE " + count);
    }

    private static long sum(List<ServerFact.Rows> all, ToLongFunction<ServerFact.Rows> count) {
        return all.stream().mapToLong(count).sum();
    }

    private static void add(List<String> parts, String verb, long count, String place) {
        if (count > 0) {
            parts.add(verb + " " + count + (count == 1 ? " row " : " rows ") + place);
        }
    }
}
