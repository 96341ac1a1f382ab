package kraftbed.junit;

import java.lang.reflect.Proxy;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.kit.Intercepts;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Keeps the level of SLF4J's log from changing the schedule. The program sees all levels from DEBUG on as enabled, so
 * it always runs the same code. The project's own logger gets each line, with its own level, in a muted thread.
 */
public final class LogCalls {
    private LogCalls() { }

    @Intercepts
    public static boolean isDebugEnabled(Logger logger) {
        return isCounted(logger) || logger.isDebugEnabled();
    }

    @Intercepts
    public static void debug(Logger logger, String text) {
        write(() -> logger.debug(text), logger, Log.Level.DEBUG, text);
    }

    @Intercepts
    public static void debug(Logger logger, String text, Object one) {
        write(() -> logger.debug(text, one), logger, Log.Level.DEBUG, text, one);
    }

    @Intercepts
    public static void debug(Logger logger, String text, Object one, Object two) {
        write(() -> logger.debug(text, one, two), logger, Log.Level.DEBUG, text, one, two);
    }

    @Intercepts
    public static void debug(Logger logger, String text, Object[] values) {
        write(() -> logger.debug(text, values), logger, Log.Level.DEBUG, text, values);
    }

    @Intercepts
    public static void debug(Logger logger, String text, Throwable thrown) {
        write(() -> logger.debug(text, thrown), logger, Log.Level.DEBUG, text, thrown);
    }

    @Intercepts
    public static boolean isInfoEnabled(Logger logger) {
        return isCounted(logger) || logger.isInfoEnabled();
    }

    @Intercepts
    public static void info(Logger logger, String text) {
        write(() -> logger.info(text), logger, Log.Level.INFO, text);
    }

    @Intercepts
    public static void info(Logger logger, String text, Object one) {
        write(() -> logger.info(text, one), logger, Log.Level.INFO, text, one);
    }

    @Intercepts
    public static void info(Logger logger, String text, Object one, Object two) {
        write(() -> logger.info(text, one, two), logger, Log.Level.INFO, text, one, two);
    }

    @Intercepts
    public static void info(Logger logger, String text, Object[] values) {
        write(() -> logger.info(text, values), logger, Log.Level.INFO, text, values);
    }

    @Intercepts
    public static void info(Logger logger, String text, Throwable thrown) {
        write(() -> logger.info(text, thrown), logger, Log.Level.INFO, text, thrown);
    }

    @Intercepts
    public static boolean isWarnEnabled(Logger logger) {
        return isCounted(logger) || logger.isWarnEnabled();
    }

    @Intercepts
    public static void warn(Logger logger, String text) {
        write(() -> logger.warn(text), logger, Log.Level.WARN, text);
    }

    @Intercepts
    public static void warn(Logger logger, String text, Object one) {
        write(() -> logger.warn(text, one), logger, Log.Level.WARN, text, one);
    }

    @Intercepts
    public static void warn(Logger logger, String text, Object one, Object two) {
        write(() -> logger.warn(text, one, two), logger, Log.Level.WARN, text, one, two);
    }

    @Intercepts
    public static void warn(Logger logger, String text, Object[] values) {
        write(() -> logger.warn(text, values), logger, Log.Level.WARN, text, values);
    }

    @Intercepts
    public static void warn(Logger logger, String text, Throwable thrown) {
        write(() -> logger.warn(text, thrown), logger, Log.Level.WARN, text, thrown);
    }

    @Intercepts
    public static boolean isErrorEnabled(Logger logger) {
        return isCounted(logger) || logger.isErrorEnabled();
    }

    @Intercepts
    public static void error(Logger logger, String text) {
        write(() -> logger.error(text), logger, Log.Level.ERROR, text);
    }

    @Intercepts
    public static void error(Logger logger, String text, Object one) {
        write(() -> logger.error(text, one), logger, Log.Level.ERROR, text, one);
    }

    @Intercepts
    public static void error(Logger logger, String text, Object one, Object two) {
        write(() -> logger.error(text, one, two), logger, Log.Level.ERROR, text, one, two);
    }

    @Intercepts
    public static void error(Logger logger, String text, Object[] values) {
        write(() -> logger.error(text, values), logger, Log.Level.ERROR, text, values);
    }

    @Intercepts
    public static void error(Logger logger, String text, Throwable thrown) {
        write(() -> logger.error(text, thrown), logger, Log.Level.ERROR, text, thrown);
    }

    private static void write(Runnable toProject, Logger logger, Log.Level level, String text, Object... values) {
        if (isCounted(logger)) {
            TestRun.current().log.add(level, () -> lineOf(logger, MessageFormatter.arrayFormat(text, values)));
            LoneProcess.current().mute(toProject);
        } else {
            toProject.run();
        }
    }

    /** A test stubs and verifies the calls of a mocked logger, so such a logger gets exactly the program's calls. */
    private static boolean isCounted(Logger logger) {
        return TestRun.current() != null && !LoneProcess.current().isMuted() && !(logger instanceof Proxy)
            && !logger.getClass().getName().contains("Mock");
    }

    /** Before SLF4J 1.6, a formatted line is a string. */
    private static String lineOf(Logger logger, Object line) {
        // A project without a backend has one logger for all classes.
        String name = "NOP".equals(logger.getName()) ? Frames.here(1).getFirst().getClassName() : "" + logger.getName();
        return name.substring(name.lastIndexOf('.') + 1) + ": "
            + (line == null || line instanceof String ? line : AnyVersion.ask(line, "getMessage")
                + (AnyVersion.ask(line, "getThrowable") instanceof Throwable it ? "\n" + Failure.textOf(it) : ""));
    }
}
