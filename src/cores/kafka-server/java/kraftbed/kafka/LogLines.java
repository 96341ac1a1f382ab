package kraftbed.kafka;

import java.util.function.Supplier;
import kraftbed.kafka.checks.Exceptions;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kit.Node;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MarkerIgnoringBase;
import org.slf4j.helpers.MessageFormatter;

/** Passes Kafka's log to the trace. Kafka always sees the level INFO, because its code must not differ in a replay. */
public final class LogLines extends MarkerIgnoringBase {
    private static final long serialVersionUID = 1;

    public LogLines(String name) {
        this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public void trace(String text) { }

    @Override
    public void trace(String format, Object one) { }

    @Override
    public void trace(String format, Object one, Object two) { }

    @Override
    public void trace(String format, Object... arguments) { }

    @Override
    public void trace(String text, Throwable thrown) { }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public void debug(String text) { }

    @Override
    public void debug(String format, Object one) { }

    @Override
    public void debug(String format, Object one, Object two) { }

    @Override
    public void debug(String format, Object... arguments) { }

    @Override
    public void debug(String text, Throwable thrown) { }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public void info(String text) {
        write("INFO", text, new Object[0]);
    }

    @Override
    public void info(String format, Object one) {
        write("INFO", format, new Object[] {one});
    }

    @Override
    public void info(String format, Object one, Object two) {
        write("INFO", format, new Object[] {one, two});
    }

    @Override
    public void info(String format, Object... arguments) {
        write("INFO", format, arguments);
    }

    @Override
    public void info(String text, Throwable thrown) {
        write("INFO", text, new Object[] {thrown});
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public void warn(String text) {
        write("WARN", text, new Object[0]);
    }

    @Override
    public void warn(String format, Object one) {
        write("WARN", format, new Object[] {one});
    }

    @Override
    public void warn(String format, Object one, Object two) {
        write("WARN", format, new Object[] {one, two});
    }

    @Override
    public void warn(String format, Object... arguments) {
        write("WARN", format, arguments);
    }

    @Override
    public void warn(String text, Throwable thrown) {
        write("WARN", text, new Object[] {thrown});
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }

    @Override
    public void error(String text) {
        write("ERROR", text, new Object[0]);
    }

    @Override
    public void error(String format, Object one) {
        write("ERROR", format, new Object[] {one});
    }

    @Override
    public void error(String format, Object one, Object two) {
        write("ERROR", format, new Object[] {one, two});
    }

    @Override
    public void error(String format, Object... arguments) {
        write("ERROR", format, arguments);
    }

    @Override
    public void error(String text, Throwable thrown) {
        write("ERROR", text, new Object[] {thrown});
    }

    private void write(String level, String format, Object[] arguments) {
        Node node = Node.current();
        if (node == null) {
            return;
        }
        Supplier<FormattingTuple> line = () -> MessageFormatter.arrayFormat(format, arguments);
        node.log(level, () -> name.substring(name.lastIndexOf('.') + 1) + ": " + withCause(line.get()));
        if (level.equals("ERROR")) {
            node.explainExit(() -> withCause(line.get()));
        }
        if (arguments != null && arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable thrown) {
            Exceptions.onLogged(name, format, thrown);
        }
    }

    /** The innermost cause comes first, because it names a failure best. */
    private static String withCause(FormattingTuple line) {
        if (line.getThrowable() == null) {
            return line.getMessage();
        }
        Throwable cause = Thrown.innermost(line.getThrowable());
        return cause + "; " + line.getMessage() + Thrown.framesOf(cause);
    }
}
