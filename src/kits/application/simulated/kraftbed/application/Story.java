package kraftbed.application;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;

/** The events that show a failure, and its subjects. The simulator adds its faults, and the subjects' history. */
record Story(List<Event> events, List<Subject> subjects) {
    private static final int EVENTS_MAX = 16;
    private static final int RETRIES = 5;
    private static final int ERRORS_MAX = 3;

    /** The subjects, and the instances of the events. */
    Stream<Subject> withInstances() {
        return Stream.concat(subjects.stream(),
            events.stream().map(Event::process).filter(Objects::nonNull).map(Instance::subject)).distinct();
    }

    static boolean isAboutInstance(Event event) {
        return event.fact() instanceof Event.Start || event.fact() instanceof Event.Trouble
            || event.fact() instanceof Event.Assignment;
    }

    /** The last starts, ends, exceptions and rebalances. */
    static List<Event> ofInstances() {
        return latest(Story::isAboutInstance).limit(EVENTS_MAX).toList();
    }

    /** For an assertion that names no record. Its usual cause is a repeated read, so this adds the first one. */
    static List<Event> ofOwnCheck() {
        List<Event> story = new ArrayList<>(ofInstances());
        Map<TopicPartition, TreeMap<Long, Event>> readsByFirstOffset = new HashMap<>();
        for (Event event : Run.current().events) {
            if (event.fact() instanceof Event.Read read) {
                var reads = readsByFirstOffset.computeIfAbsent(read.partition(), _ -> new TreeMap<>());
                var former = reads.floorEntry(read.first());
                if (former != null && ((Event.Read) former.getValue().fact()).last() >= read.first()
                    && !effectsOf(former.getValue()).isEmpty()) {
                    story.addAll(List.of(former.getValue(), event));
                    story.addAll(effectsOf(former.getValue()));
                    story.addAll(effectsOf(event));
                    break;
                }
                reads.put(read.first(), event);
            }
        }
        return story;
    }

    /** The last read and commit of a partition, and the last events of each present process. */
    static Story ofPartition(TopicPartition partition) {
        List<Event> story = new ArrayList<>();
        latest(it -> it.fact() instanceof Event.Read read && read.partition().equals(partition)).limit(1)
            .forEach(story::add);
        // A reader that retries shows its attempt between two reads.
        List<Event> retries = retriesOf(partition);
        if (!retries.isEmpty()) {
            List<Event> attempt = Run.current().events.subList(retries.get(1).number(), retries.getFirst().number())
                .stream().filter(it -> it.process() == retries.get(1).process()).toList();
            List<Event> errors = attempt.stream().filter(Story::isFailureOfSql).limit(ERRORS_MAX).toList();
            story.addAll(errors);
            attempt.stream().limit(errors.isEmpty() ? EVENTS_MAX / 2 : ERRORS_MAX).forEach(story::add);
        }
        latest(it -> it.fact() instanceof Event.Commit commit && commit.offsets().containsKey(partition)).limit(1)
            .forEach(story::add);
        latest(it -> it.fact() instanceof Event.Trouble).limit(3).forEach(story::add);
        for (Instance process : Run.current().instances.values()) {
            latest(it -> it.process() == process && isAboutInstance(it)).limit(2).forEach(story::add);
            // A statement that has failed or waited since the last read may be what holds the process up.
            latest(it -> it.process() == process).takeWhile(it -> !(it.fact() instanceof Event.Read))
                .filter(Story::isFailureOfSql).limit(1).forEach(story::add);
        }
        return new Story(story, List.of(Subject.partition(partition)));
    }

    /** The last reads of a partition, the latest first, if all begin at one offset. Otherwise empty. */
    static List<Event> retriesOf(TopicPartition partition) {
        List<Event> reads = latest(it -> it.fact() instanceof Event.Read read && read.partition().equals(partition))
            .limit(RETRIES).toList();
        long offsets = reads.stream().map(it -> ((Event.Read) it.fact()).first()).distinct().count();
        return reads.size() == RETRIES && offsets == 1 ? reads : List.of();
    }

    static List<Event> ofProcess(Instance process) {
        return latest(event -> event.process() == process).limit(EVENTS_MAX / 2).toList();
    }

    private static boolean isFailureOfSql(Event event) {
        return event.fact() instanceof Event.Sql sql
            && List.of(Event.Sql.Kind.ERROR, Event.Sql.Kind.ROLLBACK, Event.Sql.Kind.WAIT).contains(sql.kind());
    }

    /** The first sends and writes of the reader after this read. */
    private static List<Event> effectsOf(Event read) {
        List<Event> all = Run.current().events;
        return all.subList(read.number(), all.size()).stream().filter(it -> it.process() == read.process())
            .filter(it -> it.fact() instanceof Event.Served || it.fact() instanceof Event.Send
                || it.fact() instanceof Event.Write
                || it.fact() instanceof Event.Sql sql && sql.kind() == Event.Sql.Kind.WRITE).limit(2).toList();
    }

    private static Stream<Event> latest(Predicate<Event> isWanted) {
        return Run.current().events.reversed().stream().filter(isWanted);
    }
}
