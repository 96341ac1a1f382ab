package warm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import shop.Invoices;
import shop.OrderCounts;

/** Different applications in one JVM, beside a test that is broken. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class WarmTest {
    @BeforeEach
    void writeSettings(TestInfo test) throws IOException {
        boolean isUsed = test.getDisplayName().startsWith("second");
        Files.writeString(Path.of("written.properties"), isUsed ? Files.readString(Path.of("counts.properties")) : "");
    }

    @AfterEach
    void listProcesses() {
        System.out.println(
            "processes: " + ProcessHandle.current().descendants().map(ProcessHandle::pid).sorted().toList());
    }

    @KraftbedTest(seeds = 2, brokers = 1)
    void first(Testbed bed) {
        bed.application(Invoices.class).env("BROKERS", bed.bootstrapServers());
        bed.topic("orders", 3).input(n -> "customer", n -> "order " + n);
    }

    @KraftbedTest(seeds = 1, brokers = 1)
    void second(Testbed bed) {
        bed.application(OrderCounts.class, "written.properties").file("written.properties");
        bed.topic("orders", 3).input(n -> "customer", n -> "order " + n);
    }

    @KraftbedTest
    void third(Testbed bed) {
        throw new IllegalStateException("this test is broken");
    }
}
