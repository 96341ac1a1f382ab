package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.BAD_METRICS_REPORTER_HIDES_ITS_ERROR;
import static kraftbed.kafka.common.findings.Finding.CONSUMER_STARTS_WITHOUT_NETWORK;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.internals.events.CompletableEvent;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.MetricsContext;

/** The workarounds for clients that cannot start with their settings. */
public final class OfUnstartedClients {
    private static final String THREAD = "org.apache.kafka.clients.consumer.internals.ConsumerNetworkThread.";
    /** The threads that have no resources to clean up. */
    private static final List<Object> FAILED = new ArrayList<>();

    private OfUnstartedClients() { }

    /** Keeps a thread without a network until the consumer's close, and fails each call with the start's error. */
    @Around(THREAD + "initializeResources")
    public static Object startThread(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (KafkaException e) {
            if (Release.isAtLeast(4, 2) || !CONSUMER_STARTS_WITHOUT_NETWORK.acts("end a new consumer's thread")) {
                throw e;
            }
            FAILED.add(call.receiver());
            var events = (BlockingQueue<?>) valueOf(call.receiver(), "applicationEventQueue");
            while ((boolean) valueOf(call.receiver(), "running")) {
                if (events.poll(100, TimeUnit.MILLISECONDS) instanceof CompletableEvent<?> event) {
                    event.future().completeExceptionally(e);
                }
            }
            return null;
        }
    }

    @Around(THREAD + "cleanup")
    public static Object endThread(Invocation call) throws Throwable {
        return FAILED.remove(call.receiver()) ? null : call.proceed();
    }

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
