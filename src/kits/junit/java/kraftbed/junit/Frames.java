package kraftbed.junit;

import java.util.List;
import java.util.stream.Stream;
import kraftbed.jvm.threads.Stacks;

/** The frames of a test and of the code under test, without those of JUnit, Mockito, the JDK and the kit. */
final class Frames {
    private Frames() { }

    static Stream<StackTraceElement> of(Throwable thrown) {
        return Stacks.own(thrown.getStackTrace());
    }

    /** The innermost frames of the running thread. */
    static List<StackTraceElement> here(int count) {
        return of(new Throwable()).filter(it -> !it.getMethodName().startsWith("access$")).limit(count).toList();
    }

    static String lineOf(StackTraceElement frame) {
        return frame.getFileName() + (frame.getLineNumber() < 0 ? "" : ":" + frame.getLineNumber());
    }

    static String brief(StackTraceElement frame) {
        return frame.getMethodName() + "(" + lineOf(frame) + ")";
    }
}
