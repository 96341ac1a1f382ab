package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kraftbed.kit.Node;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/**
 * A thread of an application, for clients whose calls block. An operation that takes long goes on in this thread, so
 * the timeout of the operation interrupts no transaction, and the machine's other clients go on.
 */
abstract class Actor {
    final Node machine;
    final Run run;
    private final Semaphore calls = new Semaphore(0);
    private CompletableFuture<Void> result;

    Actor(Node machine) {
        this.machine = machine;
        run = Run.of(machine);
    }

    /** Carries out an operation. */
    abstract void act();

    /** Works between operations. Returns whether it has waited by itself. */
    abstract boolean goOn();

    /** Closes its clients after an error. */
    abstract void reset();

    final void start() {
        if (result == null) {
            result = CompletableFuture.completedFuture(null);
            String name = getClass().getSimpleName();
            new Thread(new ThreadGroup(name), this::loop, name).start();
        }
    }

    final void invoke() throws ExecutionException, InterruptedException, TimeoutException {
        start();
        if (!result.isDone()) {
            throw new TimeoutException("the operation before this one goes on");
        }
        result = new CompletableFuture<>();
        calls.release();
        Client.await(machine, result);
    }

    static void rest(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private void loop() {
        try {
            for (Duration pause = Duration.ZERO; true;) {
                boolean isCalled = calls.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                pause = step(isCalled) ? Duration.ZERO : machine.electionTimeout();
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            machine.crash("a client of Kafka has thrown " + e + " at " + e.getStackTrace()[0]);
        }
    }

    private boolean step(boolean isNew) {
        CompletableFuture<Void> own = isNew ? result : new CompletableFuture<>();
        try {
            if (isNew) {
                act();
                own.complete(null);
            }
            return goOn();
        } catch (KafkaException | IllegalStateException e) {
            // Calls has judged the exception.
            machine.log("WARN", () -> getClass().getSimpleName() + " begins again after " + e);
            reset();
            own.completeExceptionally(e);
            return false;
        }
    }
}
