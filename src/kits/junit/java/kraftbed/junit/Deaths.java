package kraftbed.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftbed.jvm.threads.LoneProcess;

/** The threads of a run that an exception has ended, which JUnit ignores. */
final class Deaths implements Thread.UncaughtExceptionHandler {
    private final List<Death> all = new ArrayList<>();

    private record Death(String thread, Throwable exception, Failure failure) { }

    @Override
    public void uncaughtException(Thread thread, Throwable exception) {
        all.add(new Death(thread.getName(), exception, Failure.of(exception, null)));
        exception.printStackTrace();
    }

    /** A sentence for each thread, with its stack. */
    List<String> texts() {
        return all.stream().map(it -> "the thread \"" + it.thread + "\" has died of " + it.failure.text()).toList();
    }

    /** The first thread for each exception and line. Call it after the run. */
    List<Map<String, Object>> told(LoneProcess process) {
        List<Map<String, Object>> told = new ArrayList<>();
        for (Death death : all) {
            if (told.stream().noneMatch(it -> it.get("place").equals(death.failure.place()))) {
                told.add(Map.of("thread", death.thread, "place", death.failure.place(), "symptom",
                    Symptom.of(Symptom.Kind.EXCEPTION, List.of(death.exception), null, process)));
            }
        }
        return told;
    }
}
