package ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;

/** Runs the executable jar, with the settings that the jar has for production. */
class LedgerTest {
    @KraftbedTest(brokers = 1)
    void booksEachRecordOnce(Testbed bed) {
        describe(bed);
    }

    @KraftbedTest(brokers = 1)
    void skipsARecordAfterAnError(Testbed bed) {
        describe(bed, "--retries=0");
    }

    private static void describe(Testbed bed, String... arguments) {
        var database = bed.postgres("postgres", "ledger");
        bed.application(Path.of("target/ledger-1.jar"), arguments);
        var input = bed.topic("in", 3).input(n -> "key " + n % 7, n -> "value " + n);
        bed.exactlyOnce(input, database.query("select * from booking order by id"))
            .matchedBy(record -> record.value(), row -> row.text("value")).inOrderForEachKey();
        bed.afterFaults(() ->
            assertEquals(input.records().size(), database.number("select sum(bookings) from totals")));
    }
}
