package kraftbed;

import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MarkerIgnoringBase;
import org.slf4j.helpers.MessageFormatter;

/** A logger of Kafka's. Its lines become outputs of the node that runs, if the simulator has asked for them. */
public final class LogLines extends MarkerIgnoringBase {
    /** Above all levels. */
    static final int OFF = Integer.MAX_VALUE;
    private static final long serialVersionUID = 1;

    private static Outputs outputs;
    private static int least = OFF;

    private LogLines(String name) {
        this.name = name;
    }

    public static Logger named(String name) {
        return new LogLines(name);
    }

    /** The lowest level that these settings ask for. */
    static int level(Start start) {
        Level level = start.isOn("log_trace") ? Level.TRACE
            : start.isOn("log_debug") ? Level.DEBUG
            : Level.INFO;
        return start.isOn("log") ? level.toInt() : OFF;
    }

    /** The lines from this level on go to these outputs, until the next call. */
    static void enter(Outputs target, int level) {
        outputs = target;
        least = level;
    }

    private static boolean isOn(Level level) {
        return level.toInt() >= least;
    }

    /**
     * The Raft module logs two exceptions in a sound quorum: for a peer of an older version, and for a cleaning before
     * a restarted node has learned the high watermark. Other modules also log what they repair.
     */
    private boolean isExpected(String format, Throwable fault) {
        return !name.startsWith("org.apache.kafka.raft.") || fault instanceof UnsupportedVersionException
            || fault instanceof OffsetOutOfRangeException && format.endsWith("log cleaning");
    }

    /** An exception as the last argument follows the text. */
    private void log(Level level, String format, Object... arguments) {
        if (level == Level.ERROR && arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable fault)
            Contract.check(isExpected(format, fault), "no unexpected exception is caught and only logged", "%s", fault);
        if (!isOn(level))
            return;
        FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
        String fault = line.getThrowable() == null ? "" : ": " + line.getThrowable();
        String source = name.substring(name.lastIndexOf('.') + 1);
        outputs.log(level.name(), line.getMessage() + fault + " (" + source + ")");
    }

    @Override public boolean isTraceEnabled() { return isOn(Level.TRACE); }
    @Override public void trace(String text) { log(Level.TRACE, text); }
    @Override public void trace(String text, Throwable fault) { log(Level.TRACE, text, fault); }
    @Override public void trace(String format, Object one) { log(Level.TRACE, format, one); }
    @Override public void trace(String format, Object one, Object two) { log(Level.TRACE, format, one, two); }
    @Override public void trace(String format, Object... all) { log(Level.TRACE, format, all); }

    @Override public boolean isDebugEnabled() { return isOn(Level.DEBUG); }
    @Override public void debug(String text) { log(Level.DEBUG, text); }
    @Override public void debug(String text, Throwable fault) { log(Level.DEBUG, text, fault); }
    @Override public void debug(String format, Object one) { log(Level.DEBUG, format, one); }
    @Override public void debug(String format, Object one, Object two) { log(Level.DEBUG, format, one, two); }
    @Override public void debug(String format, Object... all) { log(Level.DEBUG, format, all); }

    @Override public boolean isInfoEnabled() { return isOn(Level.INFO); }
    @Override public void info(String text) { log(Level.INFO, text); }
    @Override public void info(String text, Throwable fault) { log(Level.INFO, text, fault); }
    @Override public void info(String format, Object one) { log(Level.INFO, format, one); }
    @Override public void info(String format, Object one, Object two) { log(Level.INFO, format, one, two); }
    @Override public void info(String format, Object... all) { log(Level.INFO, format, all); }

    @Override public boolean isWarnEnabled() { return isOn(Level.WARN); }
    @Override public void warn(String text) { log(Level.WARN, text); }
    @Override public void warn(String text, Throwable fault) { log(Level.WARN, text, fault); }
    @Override public void warn(String format, Object one) { log(Level.WARN, format, one); }
    @Override public void warn(String format, Object one, Object two) { log(Level.WARN, format, one, two); }
    @Override public void warn(String format, Object... all) { log(Level.WARN, format, all); }

    @Override public boolean isErrorEnabled() { return true; }
    @Override public void error(String text) { log(Level.ERROR, text); }
    @Override public void error(String text, Throwable fault) { log(Level.ERROR, text, fault); }
    @Override public void error(String format, Object one) { log(Level.ERROR, format, one); }
    @Override public void error(String format, Object one, Object two) { log(Level.ERROR, format, one, two); }
    @Override public void error(String format, Object... all) { log(Level.ERROR, format, all); }
}
