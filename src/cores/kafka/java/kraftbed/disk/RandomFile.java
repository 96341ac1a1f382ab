package kraftbed.disk;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;

/** Takes the place of java.io.RandomAccessFile. */
public final class RandomFile implements Closeable {
    private final Channel channel;

    public RandomFile(File path, String mode) throws IOException {
        Folder folder = Folder.current();
        channel = new Channel(mode.equals("r") ? folder.open(path.toPath()) : folder.findOrCreate(path.toPath()));
    }

    public void setLength(long length) throws IOException {
        channel.file().resize(length);
    }

    public long length() throws IOException {
        return channel.size();
    }

    public FileChannel getChannel() {
        return channel;
    }

    @Override public void close() throws IOException {
        channel.close();
    }
}
