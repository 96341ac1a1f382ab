package kraftbed.postgres;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;

/** The controller's end of the shim in one process. */
final class ServerProcess {
    final long number;
    long deadlineMicros = Long.MAX_VALUE;
    /** A new process needs its first turn. */
    boolean isWoken = true;
    private final SocketChannel control;
    private final ByteBuffer report = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer reply = ByteBuffer.allocate(3 * Long.BYTES).order(ByteOrder.nativeOrder());
    private long signals;
    private boolean hasBegun;

    ServerProcess(long number, SocketChannel control) {
        this.number = number;
        this.control = control;
    }

    /** The process raises the signal at its next turn. */
    void signal(int signal) {
        signals |= 1L << signal - 1;
        isWoken = true;
    }

    void beginTurn(long nowMicros) {
        if (!hasBegun) {
            hasBegun = true;
            readReport();
        }
        isWoken = false;
        write(nowMicros, signals, 0);
        signals = 0;
    }

    /** False if the process has ended. */
    boolean readReport() {
        try {
            for (report.clear(); report.hasRemaining();) {
                if (control.read(report) < 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    Cluster.Report reportedKind() {
        return Cluster.Report.values()[(int) report.getLong(0)];
    }

    long reportedValue() {
        return report.getLong(Long.BYTES);
    }

    void reply(long nowMicros, long result) {
        write(nowMicros, 0, result);
    }

    /** A process that still lives then exits at once. */
    void close() throws IOException {
        control.close();
    }

    private void write(long nowMicros, long raised, long result) {
        try {
            control.write(reply.clear().putLong(nowMicros).putLong(raised).putLong(result).flip());
        } catch (IOException e) {
            // The next read finds that the process has ended.
            return;
        }
    }
}
