package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/**
 * Recognises the causes of defects that later releases of Kafka's clients have fixed. They get no workaround, because
 * the application's author can upgrade. A failure names those that its run has met.
 */
public final class FixedDefects {
    private static final String STREAMS = "org.apache.kafka.streams.";
    /** The state managers of this process whose task was active, and has become a standby. */
    private static final List<Object> ONCE_ACTIVE = new ArrayList<>();

    private FixedDefects() { }

    @Around(value = STREAMS + "processor.internals.ProcessorStateManager.transitionTaskType", isOptional = true)
    public static Object changeTypeOfTask(Invocation call) throws Throwable {
        if (call.arguments()[0].toString().equals("STANDBY")) {
            ONCE_ACTIVE.add(call.receiver());
        } else if (ONCE_ACTIVE.contains(call.receiver()) && !clearsCaches()) {
            Run.current().tell(new Event.Trouble(), "makes a standby task active again, with its outdated cache");
            Run.current().clientDefects.add("This run has met KAFKA-14172, a defect of Kafka Streams before 3.4.1: "
                + "a task that becomes active again reads old values from its cache. Upgrade kafka-streams");
        }
        return call.proceed();
    }

    private static boolean clearsCaches() throws ClassNotFoundException {
        return Stream.of(Class.forName(STREAMS + "state.internals.CachedStateStore").getMethods())
            .anyMatch(method -> method.getName().equals("clearCache"));
    }
}
