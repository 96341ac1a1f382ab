package kraftbed.junit;

import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.junit.platform.engine.FilterResult;

/** The change that the tests of Apache Kafka need. */
public final class KafkaTests {
    private KafkaTests() { }

    /** Kafka's filter would leave out the tests that are marked as flaky. */
    @Around(value = "org.apache.kafka.common.test.junit.KafkaPostDiscoveryFilter.apply", isOptional = true)
    public static Object includeFlakyTests(Invocation call) {
        return FilterResult.included("kraftbed runs flaky tests");
    }
}
