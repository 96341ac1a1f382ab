package kraftbed.application;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The calls of kraftbed for one test. JUnit's parameters {@code kraftbed.*} choose between a sweep and a replay. */
final class Runs {
    private static final boolean IS_MAVEN = Files.exists(Path.of("pom.xml"));
    private static final Path BUILD = Path.of(IS_MAVEN ? "target" : "build", "kraftbed-application");
    /** A replay leaves out these options, so that they can stay in a POM or in the command. */
    private static final String ONLY_FOR_SWEEPS = "(?<!\\S)(-j|--(jobs|seed-base|partition|check-determinism|time-limit"
        + "|complete|baseline|coverage|keep|shrink))([ =]*[^-\\s]\\S*)?";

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
        Path classPath = Files.createDirectories(BUILD).resolve(name + ".class-path");
        Files.writeString(classPath, System.getProperty("java.class.path"));
        Program.call(List.of("core", "application", "@" + classPath, BUILD.toString())).orThrow();
        Path scenario = Files.writeString(BUILD.resolve(name + ".json"), Scenario.of(bed, core()));
        if (isReplay) {
            judge(parameter("scenario").map(Path::of).orElse(scenario), "run",
                seed.map(number -> "--seed=" + number).stream().toArray(String[]::new));
            return;
        }
        File[] files = kept.toFile().listFiles((folder, file) -> file.endsWith(".json"));
        for (File file : Stream.of(files == null ? new File[0] : files).sorted().toList()) {
            judge(file.toPath(), "sweep");
        }
        judge(scenario, "sweep", "--seeds", parameter("seeds").orElse(Integer.toString(test.seeds())));
    }

    private String core() {
        String agent = " -agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=127.0.0.1:5005";
        return BUILD.resolve("core") + " -Dkraftbed.test=" + name.replaceAll("[^\\w.]", "\\\\$0")
            + parameter("jvm").map(options -> " " + options).orElse("") + (isOn("debug") ? agent : "");
    }

    private void judge(Path scenario, String command, String... arguments) throws Exception {
        Path report = BUILD.resolve(name + ".xml");
        List<String> words = new ArrayList<>(List.of(command, scenario.toString(), "--junit", report.toString()));
        words.addAll(List.of(arguments));
        words.addAll(List.of("--core", "kafka-server:" + test.kafka()));
        if (command.equals("sweep")) {
            words.addAll(List.of("--max-fail", "1", "--index", "sim-results/" + name + "/sweep"));
        } else if (isOn("debug")) {
            System.out.println("kraftbed: the application waits for a debugger on port 5005");
            words.addAll(List.of("--core-timeout", "24h"));
        }
        parameter("options").map(options -> command.equals("run") ? options.replaceAll(ONLY_FOR_SWEEPS, "") : options)
            .filter(options -> !options.isBlank())
            .ifPresent(options -> words.addAll(List.of(options.strip().split("\\s+"))));
        Program.Result result = Program.call(words);
        Files.writeString(BUILD.resolve(name + ".txt"), result.output());
        if (result.hasFailedRun()) {
            throw new AssertionError(explain(Report.read(report), scenario));
        }
        String known = String.join(", ", result.orThrow().knownFindings());
        System.out.println("kraftbed: " + (scenario.startsWith(BUILD) ? name : scenario) + " passes "
            + (command.equals("run") ? "this seed" : Report.runsIn(report) + " runs")
            + (known.isEmpty() ? "" : "; workarounds have repaired these defects of Kafka: " + known));
    }

    /** Also shrinks or keeps the failure, if the user asks for that. */
    private String explain(Report failure, Path scenario) throws Exception {
        String folder = "sim-results/" + failure.scenario() + "/" + failure.seed();
        String time = parameter("time").orElse("5m");
        if (isOn("shrink")) {
            String told = Program.call(List.of("shrink", folder, "--time-limit", time)).afterScenario();
            System.out.println(told.replaceFirst("(?m)^replay: .*",
                Matcher.quoteReplacement(replay(Path.of(folder, "smaller.json")))));
        }
        if (isOn("keep")) {
            String told = Program.call(List.of("keep", folder, "--to=" + kept, "--time-limit", time)).afterScenario();
            System.out.println(told.replaceFirst("(?m)^test: .*", "the test now runs this file first"));
        }
        boolean hasOwnSeed = parameter("scenario").isPresent() && parameter("seed").isEmpty();
        return failure.text() + (scenario.startsWith(BUILD) ? "\n" + Scenario.legend(bed) : "") + "\nlog: " + folder
            + "/core.log\n" + replay(scenario) + (hasOwnSeed ? "" : " -Dkraftbed.seed=" + failure.seed()) + "\n";
    }

    private String replay(Path scenario) {
        String test = context.getRequiredTestClass().getSimpleName() + "#" + context.getRequiredTestMethod().getName();
        return "replay: " + (IS_MAVEN ? "mvn test -Dtest='" + test + "'" : "gradle test --tests '" + name + "'")
            + (scenario.startsWith(BUILD) ? "" : " -Dkraftbed.scenario='" + scenario + "'");
    }

    private boolean isOn(String key) {
        return parameter(key).filter(value -> !value.equalsIgnoreCase("false")).isPresent();
    }

    private Optional<String> parameter(String key) {
        return context.getConfigurationParameter("kraftbed." + key);
    }
}
