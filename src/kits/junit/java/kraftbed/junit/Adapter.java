package kraftbed.junit;

import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import kraftbed.host.Launcher;
import kraftbed.jvm.classes.ModuleServices;
import kraftbed.jvm.classes.OriginalMembers;
import kraftbed.jvm.classes.ProgramClasses;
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
            default -> withLibraries(play(new TestRun(request)));
        };
    }

    /** Adds the jars that have run in this JVM, and whose threads do not switch at plain fields. */
    private static Map<String, Object> withLibraries(Map<String, Object> result) {
        List<String> lacking = ProgramClasses.list("without-plain-points");
        result.put("undelayed_jars", ProgramClasses.usedOrigins().stream()
            .filter(it -> lacking.contains(it.getPath()) && it.isFile()).map(File::getName).toList());
        return result;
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
