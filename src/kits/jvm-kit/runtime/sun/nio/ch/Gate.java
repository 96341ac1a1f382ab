package sun.nio.ch;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A real pipe at which a real thread waits. Unlike the JDK's own waits, this one ignores the flag of an interrupt. */
public final class Gate {
    private final int reading;
    private final int writing;

    public Gate() {
        try {
            long ends = IOUtil.makePipe(true);
            reading = (int) (ends >>> Integer.SIZE);
            writing = (int) ends;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets one call of {@link #pass} return. */
    public void open() {
        try {
            IOUtil.write1(writing, (byte) 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void pass() {
        try {
            while (IOUtil.drain1(reading) == IOStatus.INTERRUPTED) {
                continue;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void close() {
        try {
            UnixFileDispatcherImpl.closeIntFD(reading);
            UnixFileDispatcherImpl.closeIntFD(writing);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
