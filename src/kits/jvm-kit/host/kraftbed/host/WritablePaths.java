package kraftbed.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.jvm.system.ManagementHooks;

/** The real files and folders that a core may write: those that its author allows, and those of the JVM's options. */
final class WritablePaths {
    /** For example {@code -XX:StartFlightRecording=filename=run.jfr}, or JaCoCo's {@code destfile}. */
    private static final Pattern OF_TOOL = Pattern.compile("-(XX:|Xlog|agent|javaagent|Djacoco).*");
    private static final Pattern FILE = Pattern.compile("(?i)(?:file|filename|path|repository)=\"?([^,:\"]+)");

    private WritablePaths() { }

    /** Each of the paths exists afterwards, because the kernel's rules need that. */
    static List<Path> with(Path scratch) throws IOException {
        // The JVM's property for the working directory is that of the nodes.
        Path here = Path.of("/proc/self/cwd").toRealPath();
        List<Path> paths = new ArrayList<>(List.of(scratch, Path.of("/dev/null")));
        List<String> folders = new ArrayList<>(ProgramClasses.list("writable"));
        folders.addAll(List.of(System.getProperty("kraftbed.writable", "").split(File.pathSeparator)));
        folders.add(System.getProperty("jdk.jfr.repository", ""));
        for (String folder : folders.stream().filter(it -> !it.isEmpty()).toList()) {
            paths.add(Files.createDirectories(here.resolve(folder)));
        }
        for (String option : ManagementHooks.options().stream().filter(OF_TOOL.asMatchPredicate()).toList()) {
            for (MatchResult name : FILE.matcher(option).results().toList()) {
                paths.add(placeOf(here.resolve(name.group(1)), option));
            }
        }
        return paths;
    }

    /** The file's folder if its name is a pattern, or if the JVM insists on creating the file. */
    private static Path placeOf(Path file, String option) throws IOException {
        if (Files.exists(file)) {
            return file;
        }
        Path folder = Files.createDirectories(file.getParent());
        boolean needsFolder = file.toString().contains("%") || option.matches("-XX:(HeapDumpPath|ErrorFile).*");
        return needsFolder ? folder : Files.write(file, new byte[0], StandardOpenOption.CREATE);
    }
}
