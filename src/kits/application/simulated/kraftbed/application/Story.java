package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;

/** The events that show a failure, and its subjects. The simulator adds its faults, and the subjects' history. */
record Story(List<Event> events, List<Subject> subjects) {
    private static final int EVENTS_MAX = 16;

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

    /** The last read and commit of a partition, and the last events of each present process. */
    static Story ofPartition(TopicPartition partition) {
        List<Event> story = new ArrayList<>();
        latest(it -> it.fact() instanceof Event.Read read && read.partition().equals(partition)).limit(1)
            .forEach(story::add);
        latest(it -> it.fact() instanceof Event.Commit commit && commit.offsets().containsKey(partition)).limit(1)
            .forEach(story::add);
        latest(it -> it.fact() instanceof Event.Trouble).limit(3).forEach(story::add);
        for (Instance process : Run.current().instances.values()) {
            latest(it -> it.process() == process && isAboutInstance(it)).limit(2).forEach(story::add);
        }
        return new Story(story, List.of(Subject.partition(partition)));
    }

    static List<Event> ofProcess(Instance process) {
        return latest(event -> event.process() == process).limit(EVENTS_MAX / 2).toList();
    }

    private static Stream<Event> latest(Predicate<Event> isWanted) {
        return Run.current().events.reversed().stream().filter(isWanted);
    }
}
