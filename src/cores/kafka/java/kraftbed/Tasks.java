package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.server.util.Scheduler;
import org.slf4j.LoggerFactory;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The background thread of Kafka's log, which syncs a full segment, rewrites the epoch checkpoint after a truncation,
 * and deletes files. Its tasks keep their order. Each runs between two polls of the core, late by a random time.
 */
final class Tasks implements Scheduler {
    private static final int LAG_MS_MAX = 20;
    /** The beginning of the name of the task that rewrites the epoch checkpoint. */
    private static final String CHECKPOINT = "leader-epoch-cache-flush";
    /** The same for the tasks that delete cleaned files. */
    private static final String DELETION = "delete-";
    private static final int EARLY_DELETION_MS_MAX = 2000;

    /** Kafka's delay of a minute lets readers finish. This does the same for a shorter delay. */
    Runnable beforeDeletion = () -> { };
    private final Uses uses;
    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>(Comparator.<Task>comparingLong(task -> task.due).thenComparingLong(task -> task.number));
    private final Clock clock;
    private final Random random;
    private long count;

    Tasks(Clock clock, Random random, Uses uses) {
        this.uses = uses;
        this.clock = clock;
        this.random = random;
    }

    @Override public ScheduledFuture<?> schedule(String name, Runnable work, long delayMs, long periodMs) {
        Task task = new Task(name, work, periodMs);
        task.isEarly = name.startsWith(DELETION) && uses.have(Use.EARLY_DELETION);
        add(task, task.isEarly ? Math.min(delayMs, uses.random.nextInt(EARLY_DELETION_MS_MAX)) : delayMs);
        return task;
    }

    void runDue() {
        while (deadline() <= clock.milliseconds())
            run(tasks.poll());
    }

    /** Like KafkaScheduler, it runs the tasks whose delay is over, and drops the others. */
    @Override public void shutdown() {
        while (!tasks.isEmpty() && tasks.peek().due <= clock.milliseconds())
            run(tasks.poll());
        tasks.clear();
    }

    @Override public void startup() { }

    @Override public void resizeThreadPool(int size) { }

    boolean hasCheckpoint() {
        return tasks.stream().anyMatch(task -> task.name.startsWith(CHECKPOINT));
    }

    /** The task writes the present epochs, so it does no harm when it runs again in its turn. */
    void runCheckpoint() {
        tasks.stream().filter(task -> task.name.startsWith(CHECKPOINT)).findFirst().ifPresent(this::run);
    }

    boolean hasDeletions() {
        return tasks.stream().anyMatch(task -> task.name.startsWith(DELETION));
    }

    long deadline() {
        return tasks.isEmpty() ? Node.NEVER : Math.max(clock.milliseconds(), tasks.peek().due + tasks.peek().lagMs);
    }

    private void add(Task task, long delayMs) {
        task.due = clock.milliseconds() + delayMs;
        task.lagMs = random.nextInt(LAG_MS_MAX + 1);
        task.number = count++;
        tasks.add(task);
    }

    /** As in KafkaScheduler, a task that fails does not end the process. */
    private void run(Task task) {
        if (task.isCancelled())
            return;
        if (task.isEarly)
            beforeDeletion.run();
        try {
            task.work.run();
        } catch (Exception fault) {
            LoggerFactory.getLogger(Tasks.class).error("Uncaught exception in scheduled task '{}'", task.name, fault);
        }
        if (task.periodMs > 0)
            add(task, task.periodMs);
    }

    /** Kafka uses the future of a task only to cancel it. */
    private final class Task extends CompletableFuture<Void> implements ScheduledFuture<Void> {
        private final String name;
        private final Runnable work;
        private final long periodMs;
        private boolean isEarly;
        private long due;
        private long lagMs;
        private long number;

        Task(String name, Runnable work, long periodMs) {
            this.name = name;
            this.work = work;
            this.periodMs = periodMs;
        }

        @Override public long getDelay(TimeUnit unit) {
            return unit.convert(due - clock.milliseconds(), TimeUnit.MILLISECONDS);
        }

        @Override public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }
}
