package kraftbed.jvm.classes;

import java.io.File;
import java.nio.file.Path;
import kraftbed.jvm.jdk.FieldHook;
import kraftbed.jvm.threads.Sim;

/** The real temporary folder of the adapter's {@code main}, where native libraries unpack. Nodes have their own. */
public final class Scratch {
    static Path folder;

    private Scratch() { }

    public static void use(Path real) {
        folder = real;
    }

    @FieldHook("java/io/File$TempDirectory.TMPDIR")
    public static File asFile(File usual) {
        return asPath(usual.toPath()).toFile();
    }

    @FieldHook("java/nio/file/TempFileHelper.tmpdir")
    public static Path asPath(Path usual) {
        return Sim.isOn() || folder == null ? usual : folder;
    }
}
