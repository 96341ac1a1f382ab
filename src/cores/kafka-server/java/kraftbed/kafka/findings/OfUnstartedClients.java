package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.BAD_METRICS_REPORTER_HIDES_ITS_ERROR;

import java.util.ArrayList;
import java.util.List;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.MetricsContext;

/** The workaround for a client that closes itself after its constructor has failed early. */
public final class OfUnstartedClients {
    private OfUnstartedClients() { }

    /** Delays the error of a reporter until the constructor has set the field that {@code close} needs. */
    @Around("org.apache.kafka.common.config.AbstractConfig.getConfiguredInstances")
    public static Object createPlugins(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (KafkaException e) {
            if (!Release.isAtLeast(4, 0) && "metric.reporters".equals(call.arguments()[0])
                && (call.receiver() instanceof ProducerConfig || call.receiver() instanceof ConsumerConfig)
                && BAD_METRICS_REPORTER_HIDES_ITS_ERROR.acts("close a part that a failed constructor has not made")) {
                return new ArrayList<>(List.of(new JmxReporter() {
                    @Override
                    public void contextChange(MetricsContext context) {
                        throw e;
                    }
                }));
            }
            throw e;
        }
    }
}
