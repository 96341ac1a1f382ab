package kraftbed.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassRewriteTest {
    @TempDir
    Path folder;

    @Test
    void monitorsAreSimulatedOnEachWayOut() throws Exception {
        Sample sample = new Sample(folder, """
            class Main {
                static synchronized long method() { note("body"); return 7; }
                static synchronized void failing() { throw new Error("failure"); }
                static void block() { synchronized ("a") { "a".notify(); "a".notifyAll(); } }
            }
            """).rewrite();
        assertEquals(List.of("point", "enter class sample.Main", "body", "exit class sample.Main", "returns 7"),
            sample.run("method"));
        assertEquals(List.of("point", "enter class sample.Main", "caught", "exit class sample.Main", "throws failure"),
            sample.run("failing"));
        assertEquals(List.of("point", "enter a", "notifyOne a", "notifyEach a", "exit a"), sample.run("block"));
    }

    @Test
    void threadsSwitchOnlyAtSynchronizationInListedPackages() throws Exception {
        String source = """
            class Base { volatile int shared; }
            class Main extends Base {
                int plain;
                static void run() {
                    Main main = new Main();
                    main.plain++;
                    var counter = new java.util.concurrent.atomic.AtomicInteger();
                    java.util.concurrent.TimeUnit.SECONDS.toMillis(1);
                    note("volatile");
                    main.shared = 1;
                    note("atomic");
                    counter.incrementAndGet();
                }
            }
            """;
        assertEquals(List.of("volatile", "point", "atomic", "point"),
            new Sample(folder, source).rewrite("sample/").run("run"));
        assertEquals(List.of("volatile", "atomic"), new Sample(folder, source).rewrite("other/").run("run"));
    }

    @Test
    void methodThatPointsMakeTooLargeGetsNone() throws Exception {
        Sample sample = new Sample(folder, """
            class Main {
                volatile int shared;
                static void run() { Main main = new Main(); %s synchronized ("a") { note("body"); } }
            }
            """.formatted("main.shared = 1;".repeat(8000))).rewrite();
        assertEquals(List.of("enter a", "body", "exit a"), sample.run("run"));
    }

    @Test
    void clockIsReadByItsWrapper() throws IOException {
        Sample sample = new Sample(folder, "interface Main { static long run() { return System.nanoTime(); } }");
        List<String> calls = sample.rewrite().model("Main").methods().getFirst().code().stream()
            .flatMap(CodeModel::elementStream).filter(InvokeInstruction.class::isInstance)
            .map(call -> ((InvokeInstruction) call).name().stringValue()).toList();
        assertEquals(List.of("readsClock", "nanoTime$kit"), calls);
    }

    @Test
    void eachProcessInitializesItsOwnStatics() throws Exception {
        Sample sample = new Sample(folder, """
            class Counter {
                static final int STEP = 2;
                static long count = 10;
                static String text = "";
                static { note("initializer"); }
            }
            class Inheritor extends Counter { }
            class Main {
                static String run() { return (Inheritor.count += Counter.STEP) + (Counter.text += "!"); }
            }
            """).rewrite();
        var first = Recorder.process;
        assertEquals(List.of("initializer", "returns 12!"), sample.run("run"));
        Recorder.process = new HashMap<>();
        assertEquals(List.of("initializer", "returns 12!"), sample.run("run"));
        Recorder.process = first;
        assertEquals(List.of("returns 14!!"), sample.run("run"));
    }

    @Test
    void constructorAndStaticMethodInitializeTheirClass() throws Exception {
        Sample sample = new Sample(folder, """
            class Made { static { note("made"); } }
            class Called { static { note("called"); } static void call() { note("body"); } }
            class Main { static void run() { new Made(); Called.call(); } }
            """).rewrite();
        assertEquals(List.of("made", "called", "body"), sample.run("run"));
        assertEquals(List.of("body"), sample.run("run"));
    }

    @Test
    void interceptorTakesAllCallsButItsOwn() throws Exception {
        Sample sample = new Sample(folder, """
            class Log { int append(int size) { return size; } }
            class Adapter { @Intercepts static int append(Log log, int size) { return log.append(size) + 1; } }
            class Main { static int run() { return new Log().append(4); } }
            """).rewrite();
        assertEquals(List.of("returns 5"), sample.run("run"));
    }

    @Test
    void aroundRunsOutsideTheMonitorAndChangesArguments() throws Exception {
        Sample sample = new Sample(folder, """
            class Log {
                synchronized long append(long size, int times) { return times > 1 ? size * times : size; }
                public String toString() { return "log"; }
            }
            class Adapter {
                @Around("sample.Log.append")
                static Object append(Invocation call) throws Throwable {
                    note("around");
                    call.arguments()[1] = 3;
                    return (Long) call.proceed() + 1;
                }
            }
            class Main { static long run() { return new Log().append(5, 1); } }
            """).rewrite("other/");
        assertEquals(List.of("around", "enter log", "exit log", "returns 16"), sample.run("run"));
    }

    @Test
    void aroundWithoutItsMethodIsRefused() {
        Build.Refusal refusal = assertThrows(Build.Refusal.class, () -> new Sample(folder,
            "class Adapter { @Around(\"sample.Log.append\") static Object check(Invocation call) { return null; } }"));
        assertEquals("check is marked with Around, but the class path has none of the instance methods"
            + " [sample.Log.append]", refusal.getMessage());
    }

    @Test
    void sharedCodeEndsAlsoByAnException() throws Exception {
        Sample sample = new Sample(folder, "interface Main { static void run() { throw new Error(\"failure\"); } }");
        sample.copy(method -> {
            MethodCopy copy = Sample.plain(method);
            copy.asSharedCode("sample/Main");
            return copy;
        });
        assertEquals(List.of("begin sample.Main", "caught", "end", "throws failure"), sample.run("run"));
    }
}
