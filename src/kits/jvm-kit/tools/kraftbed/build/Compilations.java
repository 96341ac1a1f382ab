package kraftbed.build;

import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Runs javac several times in one JVM, because javac's start costs more than a part of the kit. */
public final class Compilations {
    private Compilations() { }

    /** The arguments are those of javac, with {@code --then} between two compilations. build.sh runs this source. */
    public static void main(String[] arguments) {
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        for (String compilation : String.join("\0", arguments).split("\0--then\0")) {
            List<String> words = new ArrayList<>(List.of("-g", "-proc:none", "-encoding", "UTF-8"));
            words.addAll(List.of(compilation.split("\0")));
            int code = javac.run(System.err, System.err, words.toArray(String[]::new));
            if (code != 0) {
                System.exit(code);
            }
        }
    }
}
