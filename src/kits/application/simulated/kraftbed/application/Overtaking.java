package kraftbed.application;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a transaction that has written a table later than another one, and has committed earlier. A reader that has
 * seen the later row may then go on behind the earlier row, as the relay of an outbox does.
 */
final class Overtaking {
    private final List<Event> all;

    Overtaking(List<Event> all) {
        this.all = all;
    }

    /** The later write, its commit, a read between both commits, and the first read after them. Or no event. */
    List<Event> of(Event write) {
        if (!(write.fact() instanceof Event.Sql own) || own.kind() != Event.Sql.Kind.WRITE
            || !(commitOf(write).orElse(null) instanceof Event commit)) {
            return List.of();
        }
        Predicate<Event.Sql> isRival = it -> it.table().equals(own.table()) && it.transaction() != own.transaction();
        for (Event later : between(write, commit.number(), isRival.and(Overtaking::isWrite)).toList()) {
            boolean isAlone = ((Event.Sql) later.fact()).transaction() == null;
            Event laterCommit = commitOf(later).orElse(isAlone ? later : commit);
            Optional<Event> read = between(laterCommit, commit.number(),
                isRival.and(it -> it.kind() == Event.Sql.Kind.READ)).findFirst();
            if (read.isPresent()) {
                Optional<Event> next = between(commit, all.size(), isRival.and(it -> !isWrite(it))).findFirst();
                return Stream.concat(Stream.of(later, laterCommit, read.get()), next.stream()).toList();
            }
        }
        return List.of();
    }

    private static boolean isWrite(Event.Sql sql) {
        return sql.kind() == Event.Sql.Kind.WRITE;
    }

    /** Empty for a statement outside a transaction, and after a rollback. */
    private Optional<Event> commitOf(Event write) {
        Object transaction = ((Event.Sql) write.fact()).transaction();
        return between(write, all.size(), it -> it.transaction() == transaction && it.kind() == Event.Sql.Kind.COMMIT)
            .findFirst();
    }

    private Stream<Event> between(Event after, int end, Predicate<Event.Sql> isWanted) {
        return all.subList(Math.min(after.number() + 1, end), end).stream()
            .filter(it -> it.fact() instanceof Event.Sql sql && isWanted.test(sql));
    }
}
