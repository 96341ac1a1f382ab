package shop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.common.serialization.Serdes;

class ShopTest {
    @KraftbedTest(seeds = 10)
    void eachOrderGetsAnInvoice(Testbed bed) {
        bed.application(Invoices.class).instances(2).env("BROKERS", bed.bootstrapServers());
        var orders = bed.topic("orders", 3).input(n -> "customer " + n % 7, n -> "order " + n);
        var invoices = bed.topic("invoices", 3);
        bed.atLeastOnce(orders, invoices)
            .matchedBy(order -> "invoice for " + order.value(), invoice -> invoice.value())
            .inOrderForEachKey();
    }

    @KraftbedTest(seeds = 10)
    void eachOrderIsPaidOnce(Testbed bed) {
        var database = bed.postgres("shop").setUpFrom("schema.sql");
        bed.application(Payments.class).env("BROKERS", bed.bootstrapServers()).env("JDBC_URL", database.url());
        var orders = bed.topic("orders", 3).input(n -> "customer " + n % 7, n -> "order " + n);
        bed.exactlyOnce(orders, database.query("select order_id from payments"));
        bed.atLeastOnce(orders, bed.topic("receipts", 3));
        bed.afterFaults(() -> assertEquals(0, database.number("select count(*) from outbox")));
    }

    @KraftbedTest(seeds = 10)
    void eachOrderIsCountedOnce(Testbed bed) {
        bed.application(OrderCounts.class, "counts.properties").file("counts.properties");
        var orders = bed.topic("orders", 3).input(n -> "customer " + n % 7, n -> "order " + n);
        var counts = bed.topic("counts", 3, Serdes.String(), Serdes.Long());
        bed.afterFaults(() -> assertEquals(
            orders.records().stream().collect(groupingBy(order -> order.key(), counting())), counts.lastValues()));
    }
}
