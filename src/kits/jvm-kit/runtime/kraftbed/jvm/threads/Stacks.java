package kraftbed.jvm.threads;

import java.lang.invoke.AddedMethods;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stack traces for messages, without the frames of the JDK, the kit, JUnit and Mockito. */
public final class Stacks {
    private static final Pattern HIDDEN = Pattern.compile("kraftbed\\.(host|junit|natives|kit\\.Invocation)"
        + "|(org\\.(junit|mockito|testng|hamcrest|spockframework)|junit\\.(framework|extensions)|net\\.jqwik)\\.");
    private static final String INVOCATION = "kraftbed.kit.Invocation";
    /** It calls an application's {@code main}, and waits for the end of that application. */
    private static final String SUPERVISOR = "kraftbed.application.Instance";
    /** The kit calls the code of each simulated thread in this method. */
    private static final String FIBER = Fiber.class.getName();
    private static final String OUTERMOST = "runToEnd";
    private static final String OUTERMOST_FRAME = FIBER + "." + OUTERMOST + "(";
    private static final int NATIVE_LINE = -2;
    /** The native method for which each waiting hook stands. Profilers and tests recognize idle threads by it. */
    private static final Map<String, StackTraceElement> NATIVE_WAITS = Map.of(
        "ThreadHooks.park", nativeFrame("jdk.internal.misc", "Unsafe", "park"),
        "ThreadHooks.sleep", nativeFrame("java.lang", "Thread", "sleepNanos0"),
        "ThreadHooks.join", nativeFrame("java.lang", "Object", "wait0"),
        "Monitors.await", nativeFrame("java.lang", "Object", "wait0"));

    private Stacks() { }

    /** Whether this line of a printed stack trace is the first behind the frames of a simulated thread. */
    public static boolean beginsFramesOfKit(String line) {
        return line.contains(OUTERMOST_FRAME);
    }

    /** The innermost frames in one line. */
    static String inWords(StackTraceElement[] stack) {
        String words = own(stack).limit(3).map(Stacks::brief).collect(Collectors.joining(", called by "));
        return words.isEmpty() ? "the JDK's own code" : words;
    }

    /** The innermost frames, each after a line break. */
    public static String inLines(StackTraceElement[] stack) {
        return own(stack).limit(6).map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    }

    /** The frames of a simulated thread, without those of the kit that runs it. */
    static Stream<StackTraceElement> ofThread(StackTraceElement[] stack) {
        return Arrays.stream(stack).takeWhile(
            frame -> !(frame.getClassName().equals(FIBER) && frame.getMethodName().equals(OUTERMOST)));
    }

    /** The stack of a suspended thread, as the program sees that stack. */
    static StackTraceElement[] asInRealJvm(StackTraceElement[] stack) {
        int ofKit = (int) ofThread(stack)
            .takeWhile(frame -> frame.getClassName().matches("(kraftbed\\.jvm|jdk\\.internal\\.vm)\\..*")).count();
        StackTraceElement wait = ofKit == 0 ? null : NATIVE_WAITS.get(nameOf(stack[ofKit - 1]));
        Stream<StackTraceElement> callers = ofThread(stack).skip(ofKit)
            .dropWhile(frame -> wait != null && frame.getMethodName().endsWith(AddedMethods.SUFFIX));
        return Stream.concat(Stream.ofNullable(wait), callers).toArray(StackTraceElement[]::new);
    }

    /** The method of the JDK that the program has called. */
    static String entranceOfJdk(StackTraceElement[] stack) {
        StackTraceElement last = ofThread(stack).takeWhile(frame -> frame.getModuleName() != null).toList().getLast();
        return last.getClassName() + "." + last.getMethodName();
    }

    /** The same in short; null if the program has called the kit, or the stack has no frame of the program. */
    static String callOfJdk(StackTraceElement[] stack) {
        List<StackTraceElement> frames = ofThread(stack).toList();
        int count = (int) frames.stream().takeWhile(frame -> frame.getModuleName() != null).count();
        if (count == 0 || count == frames.size() || frames.get(count - 1).getClassName().startsWith("kraftbed.")) {
            return null;
        }
        return nameOf(frames.get(count - 1));
    }

    /** The frames of the program, without those that an {@code Around} puts between a method and its caller. */
    static Stream<StackTraceElement> withoutWrappers(StackTraceElement[] stack) {
        List<StackTraceElement> kept = new ArrayList<>();
        for (int i = 0; i < stack.length; i++) {
            if (!stack[i].getClassName().equals(INVOCATION)) {
                kept.add(stack[i]);
                continue;
            }
            // The wrapper has no line.
            while (i < stack.length && (stack[i].getLineNumber() >= 0 || stack[i].getModuleName() != null)) {
                i++;
            }
        }
        return own(kept.toArray(StackTraceElement[]::new)).filter(it -> !it.getClassName().equals(SUPERVISOR));
    }

    /** Whether the innermost frames of the program are in one class. */
    static boolean shareClass(StackTraceElement[] left, StackTraceElement[] right) {
        return own(left).findFirst().map(StackTraceElement::getClassName)
            .equals(own(right).findFirst().map(StackTraceElement::getClassName));
    }

    /** The frames of the program. */
    public static Stream<StackTraceElement> own(StackTraceElement[] stack) {
        return ofThread(stack)
            .filter(frame -> frame.getLineNumber() >= 0 || !frame.getMethodName().endsWith(AddedMethods.SUFFIX))
            .filter(frame -> frame.getModuleName() == null && !HIDDEN.matcher(frame.getClassName()).lookingAt());
    }

    private static StackTraceElement nativeFrame(String pack, String type, String method) {
        return new StackTraceElement(null, "java.base", null, pack + "." + type, method, type + ".java", NATIVE_LINE);
    }

    private static String brief(StackTraceElement frame) {
        return nameOf(frame) + ":" + frame.getLineNumber();
    }

    private static String nameOf(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}
