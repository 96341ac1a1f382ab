package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.POWER_LOSS_AT_ROLL_LEAVES_HOLE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;

/**
 * The workaround for a segment that loses its unsynced end, while the next segment survives. Compaction also leaves
 * gaps between segments, so the files alone do not show the loss.
 */
public final class OfRolledSegments {
    private static final String SEGMENT = "org.apache.kafka.storage.internals.log.LogSegment.";
    private static final String SUFFIX = ".log";

    /** The bytes of each segment of the run that Kafka has rolled, and has not flushed since. */
    private final Map<Place, Integer> sizes = new HashMap<>();

    /** A segment keeps its place when the cleaner replaces the segment, and when a move between folders ends. */
    private record Place(int machine, String folder, Object baseOffset) {
        Place(Object segment) {
            this(Node.current().id(), fileOf(segment).getParent().replaceFirst("\\.\\w+-future$", ""),
                valueOf(segment, "baseOffset"));
        }
    }

    private OfRolledSegments() { }

    @Around(SEGMENT + "onBecomeInactiveSegment")
    public static Object roll(Invocation call) throws Throwable {
        if (fileOf(call.receiver()).getName().endsWith(SUFFIX)) {
            sizes().put(new Place(call.receiver()), sizeOf(call.receiver()));
        }
        return call.proceed();
    }

    @Around(SEGMENT + "flush")
    public static Object flush(Invocation call) throws Throwable {
        Place place = new Place(call.receiver());
        // A flush that begins before the roll can miss the last batches.
        Integer rolled = sizes().get(place);
        call.proceed();
        sizes().remove(place, rolled);
        return null;
    }

    /** Counts the lost bytes as truncated. Kafka then deletes the later segments, as it does after a torn batch. */
    @Around(SEGMENT + "recover")
    public static Object recover(Invocation call) throws Throwable {
        int truncated = (int) call.proceed();
        int lost = sizes().getOrDefault(new Place(call.receiver()), 0) - sizeOf(call.receiver());
        return truncated == 0 && lost > 0 && hasSuccessor(fileOf(call.receiver()))
            && POWER_LOSS_AT_ROLL_LEAVES_HOLE.acts("keep the segments after one that has lost its end")
            ? lost : truncated;
    }

    private static boolean hasSuccessor(File segment) {
        return Stream.of(segment.getParentFile().list())
            .anyMatch(name -> name.endsWith(SUFFIX) && name.compareTo(segment.getName()) > 0);
    }

    private static File fileOf(Object segment) {
        return (File) valueOf(segment, "log", "file");
    }

    private static int sizeOf(Object segment) {
        return (int) call(valueOf(segment, "log", "size"), "get");
    }

    private static Map<Place, Integer> sizes() {
        return Node.current().shared(OfRolledSegments.class, OfRolledSegments::new).sizes;
    }
}
