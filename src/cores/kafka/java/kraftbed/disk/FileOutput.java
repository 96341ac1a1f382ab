package kraftbed.disk;

import java.io.File;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Takes the place of java.io.FileOutputStream. */
public final class FileOutput extends OutputStream {
    private final Inode file;

    public FileOutput(File path) {
        file = Folder.current().findOrCreate(path.toPath());
        file.resize(0);
    }

    @Override public void write(byte[] bytes, int first, int count) {
        file.write(ByteBuffer.wrap(bytes, first, count), file.length());
    }

    @Override public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    public Descriptor getFD() {
        return new Descriptor(file);
    }
}
