package kraftbed.application;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Follows one input record: its reads, its results, the commits of its offset, and what happened to its readers. */
final class RecordStory {
    private static final int REPEATS_MAX = 3;
    private static final int RESULTS_MAX = 12;
    private static final int TRANSACTION_EVENTS_MAX = 5;
    private static final int SURROUNDING_MAX = 6;
    /** The end of a process so soon after a commit may explain a loss. */
    private static final int SOON_MS = 8000;

    private final List<Event> all;
    private final TreeSet<Event> picked = new TreeSet<>(Comparator.comparing(Event::number));
    private final TopicPartition partition;
    private final long offset;
    private final List<Event> reads;

    RecordStory(List<Event> events, TopicPartition partition, long offset, Predicate<Event.Fact> isResult) {
        all = List.copyOf(events);
        this.partition = partition;
        this.offset = offset;
        List<Event> every = all.stream().filter(it -> it.fact() instanceof Event.Read read
            && read.partition().equals(partition) && read.first() <= offset && offset <= read.last()).toList();
        // After many retries, the last read explains a loss.
        reads = every.size() <= REPEATS_MAX ? every
            : Stream.concat(every.stream().limit(REPEATS_MAX - 1), Stream.of(every.getLast())).toList();
        picked.addAll(reads);
        for (Event read : reads) {
            pickNext(read, it -> it.process() == read.process() && isCommitted(it));
            pickNext(read, it -> it.process() == read.process() && it.fact() instanceof Event.TransactionEnd);
        }
        for (Event result : all.stream().filter(it -> isResult.test(it.fact())).limit(RESULTS_MAX).toList()) {
            picked.add(result);
            pickNext(result, it -> it.process() == result.process() && it.fact() instanceof Event.TransactionEnd);
        }
        picked.stream().map(RecordStory::transactionOf).filter(Objects::nonNull).distinct().toList()
            .forEach(this::pickTransaction);
        for (Event request : List.copyOf(picked)) {
            pickNext(request, it -> isResponse(it, request));
        }
        // Only a failed commit has a response.
        pickNext(all.getFirst(), it -> isCommitted(it) && all.stream().noneMatch(later -> isResponse(later, it)));
    }

    List<Event> ofLoss() {
        // An error that goes on until the end, such as a missing privilege, may stop a later step of the record.
        Stream<Event> lastingError = all.reversed().stream()
            .takeWhile(it -> it.millis() > all.getLast().millis() - SOON_MS)
            .filter(it -> it.fact() instanceof Event.Sql sql && sql.kind() == Event.Sql.Kind.ERROR).limit(1);
        return Stream.concat(untilLoss().stream(), lastingError).distinct().toList();
    }

    /** If no process has read the record and lived on, this also tells where the partition's next reader begins. */
    private List<Event> untilLoss() {
        // The last write is the likeliest to hand the record on, as an insert into an outbox does.
        List.copyOf(picked).reversed().stream().map(new Overtaking(all)::of).filter(it -> !it.isEmpty()).findFirst()
            .ifPresent(picked::addAll);
        Instance reader = reads.isEmpty() ? null : reads.getLast().process();
        if (reader == null) {
            pickNext(all.getFirst(), it -> it.fact().equals(new Event.Input(partition, offset)));
        }
        if (picked.isEmpty() || reader != null && livesOn(reader)) {
            return told();
        }
        Event last = picked.last();
        pickNext(last, it -> it.process() != reader && it.fact() instanceof Event.Read read
            && read.partition().equals(partition) && read.first() > offset);
        // The simulator adds a kill only if the story goes on behind it.
        pickNext(last, it -> it.fact() instanceof Event.Start && reader != null && it.process().isOnNodeOf(reader));
        return told();
    }

    List<Event> told() {
        List<Event> between =
            picked.isEmpty() ? List.of() : all.subList(picked.first().number(), picked.last().number());
        Stream<Event> surrounding = between.stream().filter(event -> switch (event.fact()) {
            case Event.Assignment assignment -> assignment.partitions().contains(partition);
            case Event.Start _, Event.Trouble _ ->
                reads.isEmpty() || picked.stream().anyMatch(it -> it.process() == event.process());
            default -> false;
        });
        return Stream.concat(picked.stream(), surrounding.limit(SURROUNDING_MAX)).toList();
    }

    /** A long transaction shows only its first error and its end, which counts all its writes. */
    private void pickTransaction(Object transaction) {
        List<Event> own = all.stream().filter(it -> transactionOf(it) == transaction).toList();
        picked.addAll(own.size() <= TRANSACTION_EVENTS_MAX ? own : List.of());
        for (Event.Sql.Kind kind : List.of(Event.Sql.Kind.ERROR, Event.Sql.Kind.COMMIT, Event.Sql.Kind.ROLLBACK)) {
            own.stream().filter(it -> ((Event.Sql) it.fact()).kind() == kind).findFirst().ifPresent(picked::add);
        }
    }

    private static Object transactionOf(Event event) {
        return event.fact() instanceof Event.Sql sql ? sql.transaction() : null;
    }

    private boolean livesOn(Instance process) {
        return all.stream().anyMatch(it -> it.process() == process && it.millis() > picked.last().millis() + SOON_MS);
    }

    private boolean isCommitted(Event event) {
        return switch (event.fact()) {
            case Event.Commit commit -> commit.offsets().getOrDefault(partition, 0L) > offset;
            case Event.Acknowledgement it ->
                it.partition().equals(partition) && it.first() <= offset && offset <= it.last();
            default -> false;
        };
    }

    private static boolean isResponse(Event event, Event request) {
        return event.fact() instanceof Event.Response(var requests) && requests.contains(request.number());
    }

    private void pickNext(Event from, Predicate<Event> isWanted) {
        all.stream().skip(from.number()).filter(isWanted).findFirst().ifPresent(picked::add);
    }
}
