package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_void;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HotSpot's quick compiler refuses a method with a handler that covers a call of its own. */
// Such a handler runs for ever if its call fails.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HandlersTest {
    private static final String SOURCE = """
        class Main {
            static void fail() { throw new IllegalStateException("failure"); }
            static int block() { synchronized ("a") { note("body"); return 1; } }
            static void nested() { synchronized ("a") { synchronized ("b") { fail(); } } }
            static void cleanUp() {
                try { fail(); } catch (RuntimeException e) { note("catch"); throw e; } finally { note("finally"); }
            }
            static void outerCatch() {
                try { synchronized ("a") { fail(); } } catch (IllegalStateException e) { note("catch"); }
            }
        }
        """;

    @TempDir
    Path folder;

    @Test
    void noHandlerOfAServerCoversItsOwnCall() throws IOException {
        Sample sample = new Sample(folder, SOURCE);
        assertEquals(Set.of("block", "cleanUp", "nested", "outerCatch"), coveringOwn(sample.model("Main"), _ -> true));
        assertEquals(Set.of(), coveringOwn(sample.rewrite().model("Main"), InvokeInstruction.class::isInstance));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java/util/concurrent/ConcurrentHashMap", "java/lang/ClassLoader", "java/util/Timer"})
    void noHandlerOfTheJdkCoversItsOwnCall(String name) throws IOException {
        ClassModel original = Jdk.read(List.of(name)).get(name);
        assertNotEquals(Set.of(), coveringOwn(original, _ -> true));
        byte[] copy = Sample.copy(original, method -> JdkRules.hasBothMonitors(name)
            ? Sample.plain(method).withBothMonitors() : Sample.plain(method).withMarkedHandlers());
        assertEquals(Set.of(), coveringOwn(Sample.parse(copy), InvokeInstruction.class::isInstance));
    }

    @Test
    void handlersStillCatchWhatTheyCaught() throws Exception {
        Sample sample = new Sample(folder, SOURCE).rewrite("other/");
        assertEquals(List.of("enter a", "enter b", "caught", "exit b", "caught", "exit a", "throws failure"),
            sample.run("nested"));
        assertEquals(List.of("caught", "catch", "caught", "finally", "throws failure"), sample.run("cleanUp"));
        assertEquals(List.of("enter a", "caught", "exit a", "caught", "catch"), sample.run("outerCatch"));
    }

    /** The JIT also refuses a method that can end by an exception while it holds a real monitor. */
    @Test
    void handlerLeavesTheRealMonitorBeforeItsCall() throws Exception {
        Sample sample = new Sample(folder, SOURCE).copy(method -> Sample.plain(method).withBothMonitors());
        assertEquals(List.of("enter a", "body", "exit a in its real monitor", "returns 1"), sample.run("block"));
        assertEquals(List.of("enter a", "enter b", "exit b", "exit a", "throws failure"), sample.run("nested"));
    }

    /** An optimizer may turn a loop of retries into such a handler. */
    @Test
    void handlerThatCoversItsOwnWorkKeepsItsRange() throws Exception {
        Files.write(Files.createDirectory(folder.resolve("sample")).resolve("Main.class"), ClassFile.of().build(
            ClassDesc.of("sample.Main"), type -> type.withMethodBody("retry", MethodTypeDesc.of(CD_void),
                ClassFile.ACC_STATIC, code -> {
                    Label start = code.newBoundLabel();
                    Label handler = code.aconst_null().athrow().newBoundLabel();
                    code.pop().invokestatic(ClassDesc.of("sample.Work"), "attempt", MethodTypeDesc.of(CD_void));
                    code.exceptionCatch(start, code.newBoundLabel(), handler, ClassDesc.of("java.lang.Exception"));
                    code.return_();
                })));
        Sample sample = new Sample(folder, """
            class Work {
                static int attempts;
                static void attempt() { note("attempt"); if (++attempts < 2) { throw new IllegalStateException(); } }
            }
            """);
        assertEquals(List.of("caught", "attempt", "caught", "attempt"), sample.rewrite().run("retry"));
    }

    /** The methods in which a handler covers such an instruction between its own start and the end of its range. */
    private static Set<String> coveringOwn(ClassModel type, Predicate<Instruction> isMeant) {
        Set<String> found = new TreeSet<>();
        for (MethodModel method : type.methods()) {
            if (method.code().orElse(null) instanceof CodeAttribute code
                && code.exceptionHandlers().stream().anyMatch(range -> coversOwn(code, range, isMeant))) {
                found.add(method.methodName().stringValue());
            }
        }
        return found;
    }

    private static boolean coversOwn(CodeAttribute code, ExceptionCatch range, Predicate<Instruction> isMeant) {
        int handler = code.labelToBci(range.handler());
        int position = 0;
        for (CodeElement element : code) {
            if (element instanceof Instruction instruction) {
                if (code.labelToBci(range.tryStart()) <= handler && handler <= position
                    && position < code.labelToBci(range.tryEnd()) && isMeant.test(instruction)) {
                    return true;
                }
                position += instruction.sizeInBytes();
            }
        }
        return false;
    }
}
