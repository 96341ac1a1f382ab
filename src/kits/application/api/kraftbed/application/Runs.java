package kraftbed.application;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The calls of kraftbed for one test. JUnit's parameters {@code kraftbed.*} choose between a sweep and a replay. */
final class Runs {
    private static final boolean IS_MAVEN = Files.exists(Path.of("pom.xml"));
    private static final Path BUILD = Path.of(IS_MAVEN ? "target" : "build", "kraftbed-application");
    /** The printed commands and paths are meant for the root of the project. */
    private static final Path MODULE = moduleOf(Path.of("").toAbsolutePath());
    /** A replay leaves out these options, so that they can stay in a POM or in the command. */
    private static final String ONLY_FOR_SWEEPS = "(?<!\\S)(-j|--(jobs|seed-base|partition|check-determinism|time-limit"
        + "|complete|baseline|coverage|keep|shrink|output-format))([ =]*[^-\\s]\\S*)?";
    private static final String AS_JSON = "--output-format=json";
    /** The test's own message replaces the early notice of a failure. */
    private static final String QUIET = "--quiet";

    private final Testbed bed;
    private final ExtensionContext context;
    private final KraftbedTest test;
    /** The full name of the class, a dot, and the method. */
    private final String name;
    private final Path kept;

    Runs(Testbed bed, ExtensionContext context) {
        this.bed = bed;
        this.context = context;
        test = context.getRequiredTestMethod().getAnnotation(KraftbedTest.class);
        name = context.getRequiredTestClass().getName() + "." + context.getRequiredTestMethod().getName();
        kept = Path.of("src/test/kraftbed", name);
    }

    void make() throws Exception {
        Optional<String> seed = parameter("seed");
        boolean isReplay = seed.isPresent() || parameter("scenario").isPresent();
        Testbed.require(isReplay || !isOn("debug"), "kraftbed.debug without a seed", "also kraftbed.seed");
        System.err.println("kraftbed: " + name + " starts");
        Path classPath = Files.createDirectories(BUILD).resolve(name + ".class-path");
        Program.Result built = Program.call(Libraries.of(bed).prepareBuild(BUILD, classPath));
        built.requireSuccess(built.output());
        Path scenario = Files.writeString(BUILD.resolve(name + ".json"), Scenario.of(bed, core()));
        if (isReplay) {
            replay(parameter("scenario").map(Path::of).orElse(scenario), seed);
            return;
        }
        File[] files = kept.toFile().listFiles((folder, file) -> file.endsWith(".json"));
        for (File file : Stream.of(files == null ? new File[0] : files).sorted().toList()) {
            sweep(file.toPath());
        }
        sweep(scenario, "--seeds", parameter("seeds").orElse(Integer.toString(test.seeds())));
    }

    /** The path of this folder in a Maven project with modules; empty for the project's root. */
    static Path moduleOf(Path folder) {
        Path root = folder;
        for (Path parent = folder.getParent(); parent != null; parent = parent.getParent()) {
            try {
                String pom = Files.readString(parent.resolve("pom.xml"), StandardCharsets.ISO_8859_1);
                root = pom.contains("<module>" + parent.relativize(root) + "</module>") ? parent : root;
            } catch (IOException e) {
                // Most folders have no POM.
                continue;
            }
        }
        return root.relativize(folder);
    }

    private Path script() {
        return Libraries.of(bed).folderIn(BUILD).resolve("core");
    }

    /** The tests of a class have one command, and so share its JVMs. A setting picks the method. */
    private String core() {
        String type = context.getRequiredTestClass().getName().replaceAll("[^\\w.]", "\\\\$0");
        Libraries libraries = Libraries.of(bed);
        String postgres = libraries.hasPostgres() ? " -Dkraftbed.postgres=" + libraries.postgresIn(BUILD) : "";
        // Two runs at once are no cheaper here, and would delay the first result.
        return script() + " -Dkraftbed.worlds=1 -Dkraftbed.class=" + type + postgres
            + parameter("jvm").map(" "::concat).orElse("")
            + " +method_hash=" + Integer.toUnsignedLong(context.getRequiredTestMethod().getName().hashCode());
    }

    private void sweep(Path scenario, String... arguments) throws Exception {
        Path folder = Path.of("sim-results", name, "sweep");
        List<String> words = new ArrayList<>(List.of(scenario.toString(), "--max-fail=1", "--out=" + folder));
        words.addAll(List.of(arguments));
        Program.Result result = saved(Program.sweep(withOptions(words, parameter("options").orElse(""))));
        if (!result.hasFailedRun()) {
            result.requireSuccess(result.output());
        }
        judge(result, Report.ofSweep(Json.parse(Files.readString(folder.resolve("sweep.json"))), folder), scenario);
    }

    private void replay(Path scenario, Optional<String> seed) throws Exception {
        List<String> words = new ArrayList<>(List.of("run", scenario.toString(), AS_JSON));
        seed.ifPresent(number -> words.add("--seed=" + number));
        if (isOn("debug")) {
            words.add("--debug" + parameter("debug").filter(it -> it.matches("\\d+")).map("="::concat).orElse(""));
            words.add("--debug-core=" + script());
        }
        String options = parameter("options").orElse("").replaceAll(ONLY_FOR_SWEEPS, "");
        Program.Result result = saved(Program.call(withOptions(words, options)));
        Optional<Report> report = result.json().map(Report::ofRun);
        if (!result.hasFailedRun()) {
            result.requireSuccess(report.flatMap(Report::problem).map(it -> it.text() + logOf(it)).orElse(""));
        }
        judge(result, report.orElseThrow(), scenario);
    }

    private List<String> withOptions(List<String> command, String options) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(QUIET, "--core", "kafka-server:" + test.kafka()));
        Stream.of(options.split("\\s+")).filter(word -> !word.isEmpty()).forEach(words::add);
        return words;
    }

    private Program.Result saved(Program.Result result) throws Exception {
        Files.writeString(BUILD.resolve(name + ".txt"), result.output());
        return result;
    }

    private void judge(Program.Result result, Report report, Path scenario) throws Exception {
        if (result.hasFailedRun()) {
            Report.Problem failure = report.problem().orElseThrow(() -> new AssertionError(result.output()));
            shrinkAndKeep(failure.folder());
            throw new AssertionError(explain(failure, scenario));
        }
        String known = String.join(", ", report.knownFindings());
        System.out.println("kraftbed: " + (scenario.startsWith(BUILD) ? name : scenario) + " passes " + report.runs()
            + (known.isEmpty() ? "" : "; workarounds have repaired or excused these defects of Kafka: " + known)
            + Libraries.of(bed).databaseInWords(BUILD).replace("\n", "\nkraftbed: "));
        // A kept scenario has only the faults that its bug needs.
        if (scenario.startsWith(BUILD) && !report.neverMet().isEmpty()) {
            System.out.println("kraftbed: these runs never met: " + String.join("; ", report.neverMet()));
        }
    }

    /** Does each only if the user asks for it. */
    private void shrinkAndKeep(Path failure) throws Exception {
        String limit = "--time-limit=" + parameter("time").orElse("5m");
        if (isOn("shrink")) {
            Program.call(List.of("shrink", failure.toString(), limit, AS_JSON, QUIET)).json()
                .map(shrunk -> Report.ofShrink(shrunk, replayOf(Path.of(shrunk.text("file")))))
                .ifPresent(System.out::println);
        }
        if (isOn("keep")) {
            Program.call(List.of("keep", failure.toString(), "--out=" + kept, limit, AS_JSON, QUIET)).json()
                .map(Report::ofKeep).ifPresent(System.out::println);
        }
    }

    private String explain(Report.Problem failure, Path scenario) throws IOException {
        boolean hasOwnSeed = parameter("scenario").isPresent() && parameter("seed").isEmpty();
        return failure.text() + (scenario.startsWith(BUILD) ? "\n" + Scenario.legend(bed) : "")
            + Libraries.of(bed).databaseInWords(BUILD) + "\n" + logOf(failure)
            + replayOf(scenario) + (hasOwnSeed ? "" : " -Dkraftbed.seed=" + failure.seed()) + "\n";
    }

    private static String logOf(Report.Problem run) {
        Path folder = MODULE.resolve(run.folder());
        return "log: " + folder.resolve("core.log") + "\nall about a subject: kraftbed report " + folder
            + " --subject NAME\n";
    }

    private String replayOf(Path scenario) {
        String test = context.getRequiredTestClass().getSimpleName() + "#" + context.getRequiredTestMethod().getName();
        String maven = "mvn test -Dtest='" + test + "'"
            + (MODULE.equals(Path.of("")) ? "" : " -pl '" + MODULE + "' -am -Dsurefire.failIfNoSpecifiedTests=false");
        return "replay: " + (IS_MAVEN ? maven : "gradle test --tests '" + name + "'")
            + (scenario.startsWith(BUILD) ? "" : " -Dkraftbed.scenario='" + scenario + "'");
    }

    private boolean isOn(String key) {
        return parameter(key).filter(value -> !value.equalsIgnoreCase("false")).isPresent();
    }

    private Optional<String> parameter(String key) {
        return context.getConfigurationParameter("kraftbed." + key);
    }
}
