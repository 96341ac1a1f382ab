package vintage;

import common.Counter;
import java.util.stream.Stream;
import org.junit.runner.Description;
import org.junit.runner.RunWith;
import org.junit.runner.Runner;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunNotifier;

/** Its runner has no methods, cannot filter, and forgets one test. */
@RunWith(ScriptTest.Script.class)
public class ScriptTest {
    public static class Script extends Runner {
        private final Description all;

        public Script(Class<?> type) {
            all = Description.createSuiteDescription(type);
            Stream.of("races, a+b", "rests", "forgotten")
                .forEach(name -> all.addChild(Description.createTestDescription(type, name)));
        }

        @Override public Description getDescription() { return all; }

        @Override public void run(RunNotifier notifier) {
            for (Description test : all.getChildren().subList(0, 2)) {
                notifier.fireTestStarted(test);
                try {
                    if (test.getMethodName().startsWith("races")) {
                        Counter.race();
                    }
                } catch (AssertionError | InterruptedException e) {
                    notifier.fireTestFailure(new Failure(test, e));
                }
                notifier.fireTestFinished(test);
            }
        }
    }
}
