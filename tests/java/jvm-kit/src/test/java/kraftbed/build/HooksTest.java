package kraftbed.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HooksTest {
    @TempDir
    Path folder;

    @Test
    void hookReplacesTheBodyOnlyInASimulatedThread() throws Exception {
        Sample sample = hooked("instead", Hooks.Runs.INSTEAD, null);
        assertEquals(List.of("returns hook 5 true, hook 6 false"), sample.run("run"));
        Recorder.isSimulated = false;
        assertEquals(List.of("returns body 5, body 6"), sample.run("run"));
    }

    @Test
    void conditionReadsItsParameterBehindAWideOne() throws Exception {
        assertEquals(List.of("returns hook 5 true, body 6"), hooked("instead", Hooks.Runs.INSTEAD, "isDue").run("run"));
    }

    @Test
    void hookBeforeKeepsTheResult() throws Exception {
        assertEquals(List.of("before 5", "before 6", "returns body 5, body 6"),
            hooked("before", Hooks.Runs.BEFORE, null).run("run"));
    }

    @Test
    void hookAfterChangesTheResult() throws Exception {
        assertEquals(List.of("returns body 5 after 5, body 6 after 6"),
            hooked("after", Hooks.Runs.AFTER, null).run("run"));
    }

    private Sample hooked(String name, Hooks.Runs runs, String condition) throws IOException {
        Sample sample = new Sample(folder, """
            class Main {
                static String target(long number, boolean flag) { return "body " + number; }
                static String run() { return target(5, true) + ", " + target(6, false); }
            }
            class Kit {
                static Object instead(long number, boolean flag) { return "hook " + number + " " + flag; }
                static void before(long number) { note("before " + number); }
                static String after(String result, long number) { return result + " after " + number; }
                static boolean isDue(boolean flag) { return flag; }
            }
            """);
        ClassModel kit = sample.model("Kit");
        Hooks.Hook hook =
            new Hooks.Hook(kit.thisClass().asSymbol(), method(kit, name), runs, method(kit, condition), 1, false);
        return sample.copy(target -> !target.methodName().equalsString("target") ? Sample.plain(target)
            : new MethodCopy(target, (code, element) -> {
                if (element instanceof ReturnInstruction) {
                    hook.atReturn(code, target);
                }
                code.with(element);
            }).before(code -> hook.atEntry(code, target)));
    }

    private static MethodModel method(ClassModel type, String name) {
        return type.methods().stream().filter(it -> it.methodName().stringValue().equals(name)).findAny().orElse(null);
    }
}
