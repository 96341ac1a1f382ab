package kraftbed.junit;

import java.util.List;
import java.util.Map;
import kraftbed.jvm.threads.LoneProcess;

/** The limits of the simulator that a run has met. */
final class MetLimits {
    private MetLimits() { }

    static List<Map<String, String>> of(LoneProcess process, Throwable failure) {
        return List.of();
    }
}
