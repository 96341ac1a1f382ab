package kraftbed.junit;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kraftbed.host.Launcher;
import kraftbed.jvm.files.Disk;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.threads.ThreadSteps;
import kraftbed.natives.NativeLibraries;
import kraftbed.protocol.Message;

/** The JVM of {@code kraftbed junit}. It answers the requests of kraftbed's {@code src/junit/jvm.rs}. */
public final class Adapter {
    private static final String FORGET_MOCKS = "kraftbed.junit.Mocks.forget";

    private Adapter() { }

    public static void main(String[] arguments) throws IOException {
        NativeLibraries.load();
        // At its first use, Mockito gives the JVM a real file.
        NativeLibraries.callIfPresent(FORGET_MOCKS);
        List<Disk.Found> files = ProjectFiles.below(System.getProperty("kraftbed.project"));
        Answer answer = new Answer();
        Observer observer = new Observer(run -> play(run, files));
        Launcher.answerMessages(answer, request -> answer.value(answerTo(request, files, observer)));
    }

    private static Object answerTo(Message request, List<Disk.Found> files, Observer observer) {
        return switch (request.text("type")) {
            case "classes" -> Discovery.classesIn(request.texts("roots"));
            case "methods" -> Discovery.methodsOf(request.texts("classes"), request.texts("tags"));
            case "compare" -> stepsOf(request, files).firstDifference(stepsOf(request, files));
            case "explain" -> observer.explain(request);
            default -> play(new TestRun(request), files);
        };
    }

    private static ThreadSteps stepsOf(Message request, List<Disk.Found> files) {
        TestRun run = new TestRun(request);
        ThreadSteps steps = run.process.recordSteps();
        play(run, files);
        return steps;
    }

    private static Map<String, Object> play(TestRun run, List<Disk.Found> files) {
        Map<String, Object> result = run.play(files);
        NativeLibraries.callIfPresent(FORGET_MOCKS);
        return result;
    }
}
