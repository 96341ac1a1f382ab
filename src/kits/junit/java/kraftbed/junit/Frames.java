package kraftbed.junit;

import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.jvm.threads.Stacks;

/** The frames of a test and of the code under test, without those of JUnit, Mockito, the JDK and the kit. */
final class Frames {
    private static final int INNERMOST = 3;
    private static final int OF_PROJECT = 2;

    private Frames() { }

    static Stream<StackTraceElement> of(Throwable thrown) {
        return Stacks.own(thrown.getStackTrace());
    }

    /** The innermost frames of the running thread. */
    static List<StackTraceElement> here(int count) {
        return written(new Throwable().getStackTrace()).limit(count).toList();
    }

    /** Without the methods that the compiler has added. */
    static Stream<StackTraceElement> written(StackTraceElement[] stack) {
        return Stacks.own(stack).filter(it -> !it.getMethodName().startsWith("access$"));
    }

    /** Whether the frame's class is in a folder or in a jar of tests, and not in a library. */
    static boolean isOfProject(StackTraceElement frame) {
        return ProgramClasses.originOf(frame.getClassName().replace('.', '/') + ".class") instanceof URL origin
            && origin.getPath().matches(".*(/|-tests?\\.jar)");
    }

    /** The innermost frames, and the nearest ones of the project. An ellipsis stands for the frames between them. */
    static List<String> told(List<StackTraceElement> stack) {
        List<String> told = new ArrayList<>();
        for (int i = 0, last = -1, ofProject = 0; i < stack.size() && (i < INNERMOST || ofProject < OF_PROJECT); i++) {
            boolean isOwn = isOfProject(stack.get(i));
            ofProject += isOwn ? 1 : 0;
            if (isOwn || i < INNERMOST) {
                told.add((last + 1 < i ? "… " : "") + brief(stack.get(i)));
                last = i;
            }
        }
        return told;
    }

    static boolean isSameMethod(StackTraceElement left, StackTraceElement right) {
        return left.getClassName().equals(right.getClassName()) && left.getMethodName().equals(right.getMethodName());
    }

    static String lineOf(StackTraceElement frame) {
        return frame.getFileName() + (frame.getLineNumber() < 0 ? "" : ":" + frame.getLineNumber());
    }

    static String brief(StackTraceElement frame) {
        return frame.getMethodName() + "(" + lineOf(frame) + ")";
    }
}
