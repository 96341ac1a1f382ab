package shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import kraftbed.application.Database;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;

/** Usual mistakes of Kafka applications. Each test must fail. */
class MistakesTest {
    @KraftbedTest
    void commitsBeforeItProcesses(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Map.of(), (loop, records) -> {
            loop.consumer().commitSync();
            loop.sendAndWait(records);
        }));
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest
    void commitsAutomaticallyWhileWorkersProcess(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Map.of("enable.auto.commit", true), (loop, records) ->
            records.forEach(record -> ForkJoinPool.commonPool().submit(() -> loop.send(record).get()))));
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest
    void processesOneKeyInParallel(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Map.of(), (loop, records) -> {
            List<Callable<Object>> tasks = new ArrayList<>();
            records.forEach(record -> tasks.add(() -> loop.send(record).get()));
            for (Future<Object> done : ForkJoinPool.commonPool().invokeAll(tasks)) {
                done.get();
            }
            loop.consumer().commitSync();
        }));
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3)).inOrderForEachKey();
    }

    @KraftbedTest
    void commitsOffsetsOutsideItsTransaction(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Loop.withTransactions(), (loop, records) -> {
            loop.producer().beginTransaction();
            records.forEach(loop::send);
            loop.producer().commitTransaction();
            loop.consumer().commitSync();
        }));
        bed.exactlyOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest
    void insertsRowsWithNewIds(Testbed bed) {
        Database payments = bed.database("payments");
        bed.application("Payments", () -> Loop.run(Map.of(), (loop, records) -> {
            records.forEach(record -> payments.transaction(rows -> rows.put("row " + rows.size(), record.value())));
            loop.consumer().commitSync();
        }));
        bed.exactlyOnce(Loop.input(bed), payments);
    }

    @KraftbedTest
    void livesOnWithoutItsConsumerThread(Testbed bed) {
        bed.application("Copier", () -> {
            Executors.newSingleThreadExecutor().execute(() -> { });
            Loop.run(Map.of(), (loop, records) -> {
                loop.sendAndWait(records);
                loop.consumer().commitSync();
            });
        });
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest
    void awaitsATaskOfItsOwnFullPool(Testbed bed) {
        bed.application("Copier", () -> {
            ExecutorService pool = Executors.newSingleThreadExecutor(task -> new Thread(task, "worker"));
            Loop.run(Map.of(), (loop, records) -> pool.submit(() -> pool.submit(() -> { }).get()).get());
        });
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest
    void countsInStreamsWithoutTransactions(Testbed bed) {
        CorrectTest.countWith(bed, "processing.guarantee=at_least_once");
    }
}
