package kraftbed.disk;

/** Takes the place of java.io.FileDescriptor. */
public final class Descriptor {
    private final Inode file;

    Descriptor(Inode file) {
        this.file = file;
    }

    public void sync() {
        file.sync();
    }
}
