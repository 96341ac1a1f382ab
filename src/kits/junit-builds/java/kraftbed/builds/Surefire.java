package kraftbed.builds;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** Describes one execution of Surefire, or of Failsafe, which has the same parameters. */
final class Surefire {
    static final String UNIT_TESTS = "**/Test*.java **/*Test.java **/*Tests.java **/*TestCase.java";
    static final String INTEGRATION_TESTS = "**/IT*.java **/*IT.java **/*ITCase.java";

    /** Each parameter that kraftbed cannot follow, with the consequence. */
    private static final String[][] UNFOLLOWED = {
        {"parallel", "each test runs alone"},
        {"rerunFailingTestsCount", "a test that fails once counts as failing"},
        {"testFailureIgnore", "a failing test fails the command"},
        {"suiteXmlFiles", "the tests are selected by the names of their classes"},
        {"objectFactory", "TestNG makes the instances of tests itself"},
        {"additionalClasspathDependencies", "the class path lacks those libraries"},
    };
    /** Surefire sets system properties in a running JVM, where these have no effect. */
    private static final String READ_AT_START =
        "file\\.encoding|line\\.separator|java\\.library\\.path|user\\.(language|country|region|dir)";
    /** The properties that kraftbed or Maven 4 adds to those of the user. */
    private static final String NOT_THE_USERS = "maven\\.(?!repo\\.local$|test\\.).*|(develocity|gradle)\\.cache\\..*";
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|[^\\s\"']++)++");

    private final Parameters parameters;
    private final Plugin plugin;
    private final MavenProject project;
    private final MavenSession session;

    Surefire(MojoExecutionEvent event) {
        parameters = new Parameters(event.getMojo());
        plugin = event.getExecution().getPlugin();
        project = event.getProject();
        session = event.getSession();
    }

    Map<String, Object> describe(String id, String defaultIncludes) throws IOException, ReflectiveOperationException {
        Libraries libraries = new Libraries(parameters, project, session.getProjects());
        Map<String, String> environment = new TreeMap<>();
        parameters.list("excludedEnvironmentVariables").forEach(name -> environment.put(name, null));
        parameters.map("environmentVariables").forEach((name, value) -> environment.put(name, inFirstFork(value)));
        Map<String, Object> task = new LinkedHashMap<>();
        task.put("folder", Extension.real(project.getBasedir()));
        task.put("id", id);
        task.put("is_skipped", Stream.of("skip", "skipTests", "skipExec", "skipITs").anyMatch(parameters::isSet));
        task.put("class_path", libraries.classPath);
        task.put("roots", libraries.roots);
        task.put("filter", filter(defaultIncludes));
        task.put("working_folder", Extension.real(
            project.getBasedir().toPath().resolve(inFirstFork(parameters.text("workingDirectory"))).toFile()));
        task.put("java_version", javaVersion());
        task.put("is_modular", isModular(libraries.classPath.subList(0, 2)));
        task.put("jvm_options", jvmOptions());
        task.put("environment", environment);
        task.put("unfollowed", unfollowed());
        return task;
    }

    private Map<String, Object> filter(String defaultIncludes) throws IOException {
        boolean isNamed = parameters.isSet("test");
        Map<String, Object> filter = new LinkedHashMap<>();
        filter.put("includes", isNamed ? parameters.list("test") : patterns("includes", defaultIncludes));
        filter.put("excludes", isNamed ? new ArrayList<>() : patterns("excludes", "**/*$*"));
        filter.put("groups", parameters.list("groups"));
        filter.put("excluded_groups", parameters.list("excludedGroups"));
        filter.put("engines", parameters.list("includeJUnit5Engines"));
        filter.put("excluded_engines", excludedEngines());
        return filter;
    }

    /** With JUnit 5, Surefire runs the tests of other frameworks only if the project names their engines. */
    private List<String> excludedEngines() {
        List<String> excluded = parameters.list("excludeJUnit5Engines");
        boolean knowsJunit5 = !plugin.getVersion().matches("2\\.(1?\\d|2[01])\\b.*");
        if (knowsJunit5 && plugin.getDependencies().isEmpty() && has("junit-platform-commons")) {
            if (!has("testng-engine")) {
                excluded.add("testng");
            }
            if (has("junit-jupiter-engine") && !has("junit-vintage-engine")) {
                excluded.add("junit-vintage");
            }
        }
        return excluded;
    }

    private boolean has(String artifact) {
        return project.getArtifacts().stream().anyMatch(it -> it.getArtifactId().equals(artifact));
    }

    /** An empty element, such as {@code <exclude/>}, also replaces the defaults. */
    private List<String> patterns(String name, String defaults) throws IOException {
        List<String> patterns = parameters.list(name);
        for (String file : parameters.list(name + "File")) {
            if (new File(file).isFile()) {
                Files.readAllLines(Paths.get(file)).stream().map(String::trim)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#")).forEach(patterns::add);
            }
        }
        return patterns.isEmpty() && !parameters.hasElements(name) ? Arrays.asList(defaults.split(" ")) : patterns;
    }

    private List<String> jvmOptions() throws IOException {
        String line = isForked() ? parameters.text("argLine") : "";
        for (Map.Entry<String, String> late : Parameters.texts(project.getProperties()).entrySet()) {
            line = line.replace("@{" + late.getKey() + "}", late.getValue());
        }
        List<String> options = new ArrayList<>(Arrays.asList(parameters.isSet("enableAssertions") ? "-ea" : "-da"));
        for (Matcher word = WORD.matcher(line.replaceAll("@\\{[^}]*}", "")); word.find();) {
            options.add(word.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"));
        }
        systemProperties().forEach((name, value) -> options.add("-D" + name + "=" + value));
        options.replaceAll(Surefire::inFirstFork);
        return options;
    }

    /** Later sources override earlier ones, as in Surefire. JUnit reads its configuration from these properties too. */
    private Map<String, String> systemProperties() throws IOException {
        Map<String, String> all = parameters.map("systemProperties");
        all.putAll(Parameters.texts(propertiesIn(new File(parameters.text("systemPropertiesFile")))));
        all.putAll(parameters.map("systemPropertyVariables"));
        if (!parameters.text("promoteUserPropertiesToSystemProperties").equals("false")) {
            Map<String, String> ofUser = Parameters.texts(session.getUserProperties());
            ofUser.keySet().removeIf(name -> name.matches(NOT_THE_USERS));
            all.putAll(ofUser);
        }
        all.put("basedir", parameters.text("basedir"));
        all.put("localRepository", session.getLocalRepository().getBasedir());
        Properties ofJunit = new Properties();
        ofJunit.load(new StringReader(parameters.map("properties").getOrDefault("configurationParameters", "")));
        all.putAll(Parameters.texts(ofJunit));
        all.keySet().removeIf(name -> name.matches(READ_AT_START));
        return all;
    }

    private List<String> unfollowed() {
        List<String> sentences = new ArrayList<>();
        for (String[] setting : UNFOLLOWED) {
            if (parameters.isSet(setting[0])) {
                sentences.add("Surefire's setting " + setting[0] + " is not followed, so " + setting[1]);
            }
        }
        parameters.map("properties").keySet().stream().filter(name -> !name.equals("configurationParameters"))
            .forEach(name -> sentences.add("the tests run without Surefire's provider property " + name));
        return sentences;
    }

    /** The major version of the JVM that Surefire would start. */
    private int javaVersion() throws IOException, ReflectiveOperationException {
        String program = parameters.text("jvm");
        Object toolchain = program.isEmpty() && !parameters.isSet("skip") ? parameters.call("getToolchain") : null;
        if (toolchain instanceof Toolchain) {
            program = ((Toolchain) toolchain).findTool("java");
        }
        String version = System.getProperty("java.specification.version");
        if (program != null && !program.isEmpty()) {
            File release = new File(Extension.real(new File(program)).getParentFile(), "../release");
            version = propertiesIn(release).getProperty("JAVA_VERSION", version);
        }
        return Integer.parseInt(version.replaceFirst("\"?(?:1\\.)?(\\d+).*", "$1"));
    }

    /** Surefire 2.21 has introduced the module path, and 3.0 the parameter that switches it off. */
    private boolean isModular(List<File> own) throws ReflectiveOperationException {
        boolean isAllowed =
            parameters.isSet("useModulePath") || parameters.text("useModulePath").isEmpty()
                && Boolean.TRUE.equals(parameters.call("existsModuleDescriptor"));
        return isAllowed && isForked() && own.stream().anyMatch(it -> new File(it, "module-info.class").isFile());
    }

    private boolean isForked() {
        return !parameters.text("forkCount").equals("0") && !parameters.text("forkMode").matches("never|none");
    }

    private static Properties propertiesIn(File file) throws IOException {
        Properties properties = new Properties();
        if (file.isFile()) {
            try (InputStream bytes = Files.newInputStream(file.toPath())) {
                properties.load(bytes);
            }
        }
        return properties;
    }

    private static String inFirstFork(String text) {
        return text.replaceAll("\\$\\{surefire\\.(fork|thread)Number}", "1");
    }
}
