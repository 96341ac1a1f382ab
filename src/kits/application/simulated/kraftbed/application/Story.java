package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Picks the events for a failure that is about no single record. The simulator adds its faults. */
final class Story {
    private static final int EVENTS_MAX = 16;

    private Story() { }

    static boolean isAboutInstance(Event event) {
        return event.fact() instanceof Event.Start || event.fact() instanceof Event.Trouble
            || event.fact() instanceof Event.Assignment;
    }

    /** The last starts, ends, exceptions and rebalances. */
    static List<Event> ofInstances() {
        return latest(Story::isAboutInstance).limit(EVENTS_MAX).toList();
    }

    /** The last read and commit of a partition, and the last events of each present process. */
    static List<Event> ofPartition(TopicPartition partition) {
        List<Event> story = new ArrayList<>();
        latest(it -> it.fact() instanceof Event.Read read && read.partition().equals(partition)).limit(1)
            .forEach(story::add);
        latest(it -> it.fact() instanceof Event.Commit commit && commit.offsets().containsKey(partition)).limit(1)
            .forEach(story::add);
        latest(it -> it.fact() instanceof Event.Trouble).limit(3).forEach(story::add);
        for (Instance process : Run.current().instances.values()) {
            latest(it -> it.process() == process && isAboutInstance(it)).limit(2).forEach(story::add);
        }
        return story;
    }

    static List<Event> ofProcess(Instance process) {
        return latest(event -> event.process() == process).limit(EVENTS_MAX / 2).toList();
    }

    private static Stream<Event> latest(Predicate<Event> isWanted) {
        return Run.current().events.reversed().stream().filter(isWanted);
    }
}
