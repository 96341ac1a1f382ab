package kraftbed.jvm.descriptors;

import java.io.FileDescriptor;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import kraftbed.jvm.jdk.FieldHook;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;

/** {@code System.in}, {@code out} and {@code err} of one process. The real ones belong to the protocol. */
public final class StandardStreams {
    private static final ProcessLocal<StandardStreams> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected StandardStreams create(NodeProcess process) {
            return new StandardStreams();
        }
    };

    private InputStream in = InputStream.nullInputStream();
    private PrintStream out;
    private PrintStream err;

    private static final class ToTrace extends OutputStream {
        @Override
        public void write(int letter) {
            write(new byte[] {(byte) letter}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            print(bytes, from, length);
        }
    }

    private StandardStreams() { }

    public static void print(byte[] bytes, int from, int length) {
        if (Sim.isOn() && !Sim.process().isNeutral()) {
            Sim.process().owner().print(bytes, from, length);
        }
    }

    @FieldHook("java/lang/System.in")
    public static InputStream in(InputStream real) {
        return Sim.isOn() ? OF_PROCESS.get().in : real;
    }

    @FieldHook("java/lang/System.out")
    public static PrintStream out(PrintStream real) {
        return Sim.isOn() ? OF_PROCESS.get().out = orNew(OF_PROCESS.get().out) : real;
    }

    @FieldHook("java/lang/System.err")
    public static PrintStream err(PrintStream real) {
        return Sim.isOn() ? OF_PROCESS.get().err = orNew(OF_PROCESS.get().err) : real;
    }

    @Hook("java/lang/System.setIn0")
    public static void setIn(InputStream stream) {
        OF_PROCESS.get().in = stream;
    }

    @Hook("java/lang/System.setOut0")
    public static void setOut(PrintStream stream) {
        OF_PROCESS.get().out = stream;
    }

    @Hook("java/lang/System.setErr0")
    public static void setErr(PrintStream stream) {
        OF_PROCESS.get().err = stream;
    }

    @Hook({"java/lang/System.console", "sun/nio/ch/InheritedChannel.getChannel"})
    public static Object none() {
        return null;
    }

    public static boolean isStandard(Object descriptor) {
        return descriptor == FileDescriptor.in || descriptor == FileDescriptor.out || descriptor == FileDescriptor.err;
    }

    @Hook(value = {"java/io/FileDescriptor.attach", "java/io/FileDescriptor.closeAll"}, when = "isStandard")
    public static void leaveOpen() { }

    private static PrintStream orNew(PrintStream stream) {
        return stream == null ? new PrintStream(new ToTrace(), false, StandardCharsets.UTF_8) : stream;
    }
}
