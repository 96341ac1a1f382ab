package kraftbed.junit;

import java.io.FileDescriptor;
import java.io.IOException;
import java.util.Map;
import kraftbed.host.Launcher;
import kraftbed.jvm.classes.ModuleServices;
import kraftbed.jvm.classes.OriginalMembers;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.threads.ThreadSteps;
import kraftbed.natives.NativeLibraries;
import kraftbed.protocol.Message;

/** The JVM of {@code kraftbed junit}. It answers the requests of kraftbed's {@code src/junit/jvm.rs}. */
public final class Adapter {
    private Adapter() { }

    public static void main(String[] arguments) throws IOException {
        NativeLibraries.load();
        Mocks.start();
        OriginalMembers.show();
        if (Boolean.getBoolean("kraftbed.modules")) {
            ModuleServices.read();
        }
        Answer answer = new Answer();
        Observer observer = new Observer(Adapter::play);
        // Standard input is a socket. Options of the JVM and agents may write to standard output.
        Launcher.answerMessages(FileDescriptor.in, answer, request -> answer.value(answerTo(request, observer)));
    }

    private static Object answerTo(Message request, Observer observer) {
        return switch (request.text("type")) {
            case "classes" -> Discovery.classesIn(request.texts("roots"));
            case "tests" -> Discovery.testsOf(request);
            case "matching" -> Discovery.matching(request.text("regex"), request.texts("texts"));
            case "compare" -> stepsOf(request).firstDifference(stepsOf(request));
            case "explain" -> observer.explain(request);
            default -> play(new TestRun(request));
        };
    }

    private static ThreadSteps stepsOf(Message request) {
        TestRun run = new TestRun(request);
        ThreadSteps steps = run.process.recordSteps();
        play(run);
        return steps;
    }

    private static Map<String, Object> play(TestRun run) {
        Map<String, Object> result = run.play();
        Mocks.forget();
        return result;
    }
}
