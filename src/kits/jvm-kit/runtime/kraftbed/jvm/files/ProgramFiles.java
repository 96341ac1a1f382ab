package kraftbed.jvm.files;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import kraftbed.jvm.threads.Sim;

/** The only real files that a node sees: the JDK and the class path. It can read them, and not change them. */
final class ProgramFiles {
    private static final List<String> ROOTS = new ArrayList<>();
    /** A test has the folders of the class path on its own disk, where it can change them. */
    private static final List<String> ROOTS_OF_TESTS = new ArrayList<>();

    private ProgramFiles() { }

    static void list() {
        ROOTS.add(System.getProperty("java.home"));
        ROOTS.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        // The kit's classes come first on the class path, and the patches of the JDK lie beside them.
        ROOTS.add(new File(ROOTS.get(1)).getParent());
        ROOTS_OF_TESTS.addAll(List.of(ROOTS.getFirst(), ROOTS.getLast()));
        ROOTS.stream().filter(root -> new File(root).isFile()).forEach(ROOTS_OF_TESTS::add);
    }

    static boolean contain(String path) {
        for (String root : Sim.process().lone() == null ? ROOTS : ROOTS_OF_TESTS) {
            if (path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/')) {
                return !path.contains("/../");
            }
        }
        return false;
    }
}
