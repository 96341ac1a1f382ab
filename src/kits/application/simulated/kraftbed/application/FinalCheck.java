package kraftbed.application;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Always;
import org.apache.kafka.common.TopicPartition;

/**
 * Judges a run after its faults. The input goes on until the applications have caught up and all promises hold, or
 * until nothing has changed for the test's patience.
 */
final class FinalCheck {
    static final String CATCHES_UP = "the application catches up after the faults";
    private static final int ROUND_MS = 500;
    /** All promises must hold for so many rounds, because a rebalance may still repeat records. */
    private static final int CALM_ROUNDS = 3;
    /** An application that makes slow progress gets its patience so many times. */
    private static final int EXTENSIONS = 10;
    private static final int RECORDS_MAX = 200;

    private final Driver driver;
    private final Testbed bed;
    private final Progress progress;
    private final Run run = Run.current();

    FinalCheck(Driver driver, Progress progress) {
        this.driver = driver;
        this.progress = progress;
        bed = driver.bed;
    }

    static Duration longestTime(Testbed bed) {
        return bed.patience.multipliedBy(EXTENSIONS).plusMinutes(5);
    }

    void run() throws ExecutionException, InterruptedException {
        long began = System.currentTimeMillis();
        long changedAt = began;
        int written = -1;
        Failure failure = null;
        for (int calm = 0; calm < CALM_ROUNDS; calm = failure == null ? calm + 1 : 0) {
            // A record that was read before the last rebalance or restart does not show that the application goes on.
            if (written < lastChangeOfMembers() && System.currentTimeMillis() - began < bed.patience.toMillis()) {
                written = run.events.size();
                writeToEachPartition();
                calm = 0;
            }
            Thread.sleep(ROUND_MS);
            Failure former = failure;
            failure = progress.lag() instanceof Failure lag ? lag : brokenPromise();
            long now = System.currentTimeMillis();
            changedAt = failure == null || former == null
                || !failure.details().equals(former.details()) ? now : changedAt;
            if (failure != null && (now - changedAt > bed.patience.toMillis()
                || now - began > bed.patience.toMillis() * EXTENSIONS)) {
                run.instances.values().forEach(instance -> instance.pollLoops.blameStuck(bed.patience.dividedBy(2)));
                failure.report();
                return;
            }
        }
        new Always(CATCHES_UP).check(true, "");
    }

    private int lastChangeOfMembers() {
        return run.events.reversed().stream().filter(Story::isAboutInstance).mapToInt(Event::number).findFirst()
            .orElse(0);
    }

    /** The test chooses the keys, so this writes until each partition with input has a new record. */
    private void writeToEachPartition() {
        driver.flush();
        int first = run.events.size();
        for (int i = 0; i == 0 || i < RECORDS_MAX && !writtenSince(first).equals(writtenSince(0)); i++) {
            driver.writeInput();
            driver.flush();
        }
    }

    private Set<TopicPartition> writtenSince(int number) {
        return run.events.stream().skip(number).map(Event::fact).filter(Event.Input.class::isInstance)
            .map(input -> ((Event.Input) input).partition()).collect(Collectors.toSet());
    }

    /** Null if all hold. A failure that no later result can repair ends the run here. */
    private Failure brokenPromise() {
        try {
            for (Flow<?, ?, ?> flow : bed.flows) {
                FlowCheck<?, ?, ?> check = new FlowCheck<>(flow, run.events);
                check.wrongResult().ifPresent(Failure::report);
                if (check.missingResult().orElse(null) instanceof Failure missing) {
                    return missing;
                }
            }
            for (Testbed.Code assertion : bed.assertions) {
                assertion.run();
            }
            return null;
        } catch (Throwable e) {
            String details = e instanceof AssertionError && e.getMessage() != null ? e.getMessage()
                : Instance.inWords(e);
            Story story = Ids.storyOf(details, bed) instanceof Story ofId ? ofId
                : new Story(Story.ofOwnCheck(), List.of());
            return new Failure("the test's own checks pass", details + placeOf(e), story, e);
        }
    }

    /** The line of the test's lambda that this class has called. */
    private static String placeOf(Throwable thrown) {
        List<StackTraceElement> frames = Stream.of(thrown.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().equals(FinalCheck.class.getName()))
            .filter(frame -> !frame.getClassName().matches("(java|kraftbed)\\..*")).toList();
        return frames.isEmpty() ? ""
            : " (at " + frames.getLast().getFileName() + ":" + frames.getLast().getLineNumber() + ")";
    }
}
