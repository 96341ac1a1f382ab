package kraftbed.kafka.findings;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the cause of an exception, and its place in Kafka's code. Both tell one defect from another. */
public final class Thrown {
    private static final int FRAMES_SHOWN = 8;

    private Thrown() { }

    public static Throwable innermost(Throwable thrown) {
        return thrown.getCause() == null ? thrown : innermost(thrown.getCause());
    }

    /** The remarks stand on lines of their own only below a stack, because only then does a failure show lines. */
    public static String withStack(Throwable thrown, String... remarks) {
        String frames = framesOf(thrown);
        return Stream.concat(Stream.of(thrown + frames), Stream.of(remarks))
            .collect(Collectors.joining(frames.isEmpty() ? "; " : "\n"));
    }

    /** The first frames of Kafka's code, each on a line. */
    public static String framesOf(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace()).filter(Thrown::isOfKafka).limit(FRAMES_SHOWN)
            .map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    }

    /** The exceptions of error codes have no stack, so their class stands for the place. */
    public static String placeOf(Throwable thrown) {
        return methodsOf(thrown).stream().findFirst().orElse(thrown.getClass().getSimpleName());
    }

    /** Kafka's methods on the stack, the innermost first, each as {@code Class.method}. */
    public static List<String> methodsOf(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace()).filter(Thrown::isOfKafka)
            .map(frame -> frame.getClassName().replaceAll(".*\\.", "") + "." + frame.getMethodName()).toList();
    }

    private static boolean isOfKafka(StackTraceElement frame) {
        return frame.getLineNumber() > 0 && frame.getClassName().matches("(org.apache.)?kafka\\..*");
    }
}
