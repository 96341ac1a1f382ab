package kraftbed.builds;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.execution.MojoExecutionListener;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;

/**
 * Lets {@code mvn test} describe the tests in place of running them. The format of the description is in
 * {@code src/adapters/build/junit/description.rs}.
 */
@Named
@Singleton
public final class Extension extends AbstractMavenLifecycleParticipant implements MojoExecutionListener {
    private static final String SUREFIRE = "maven-surefire-plugin";
    private static final String FAILSAFE = "maven-failsafe-plugin";

    private final List<MavenProject> reactor = new ArrayList<>();
    private final Set<MavenProject> selected = new HashSet<>();
    /** Each has the id of a project and the name of a plugin. */
    private final Set<String> executed = new HashSet<>();
    private final Map<String, Object> tasks = new LinkedHashMap<>();
    private final Map<File, Set<String>> otherTests = new LinkedHashMap<>();

    /** Narrows the build to the wanted modules, their own modules, and the modules that those need. */
    @Override
    public void afterProjectsRead(MavenSession session) throws MavenExecutionException {
        reactor.addAll(session.getAllProjects());
        for (String name : System.getenv("KRAFTBED_MODULES").split("\n", -1)) {
            File folder = real(new File(System.getenv("KRAFTBED_FOLDER"), name));
            reactor.stream().filter(project -> real(project.getBasedir()).equals(folder)).forEach(this::select);
        }
        selected.retainAll(session.getProjects());
        if (selected.isEmpty()) {
            write(session);
            throw new MavenExecutionException("the build has no wanted module", (File) null);
        }
        Set<MavenProject> needed = new HashSet<>(selected);
        selected.forEach(it -> needed.addAll(session.getProjectDependencyGraph().getUpstreamProjects(it, true)));
        List<MavenProject> built = new ArrayList<>(session.getProjects());
        built.retainAll(needed);
        session.setProjects(built);
    }

    private void select(MavenProject project) {
        if (selected.add(project) && project.getCollectedProjects() != null) {
            project.getCollectedProjects().forEach(this::select);
        }
    }

    /** Maven has set the plugin's parameters, with all properties that earlier plugins have defined. */
    @Override
    public synchronized void beforeMojoExecution(MojoExecutionEvent event) throws MojoExecutionException {
        MojoExecution execution = event.getExecution();
        MavenProject project = event.getProject();
        String plugin = execution.getArtifactId();
        boolean isFailsafe = plugin.equals(FAILSAFE);
        boolean runsTests = execution.getGoal().endsWith("test");
        // A check of license headers would refuse the results of an earlier sweep.
        if (plugin.matches("apache-rat-plugin|license-maven-plugin") && execution.getGoal().equals("check")) {
            new Parameters(event.getMojo()).switchOn("skip");
        }
        if (!runsTests && !isFailsafe) {
            return;
        }
        Parameters parameters = new Parameters(event.getMojo());
        if (runsTests && selected.contains(project)) {
            if (plugin.equals(SUREFIRE) || isFailsafe) {
                String id = isFailsafe ? "failsafe-" + execution.getExecutionId()
                    : execution.getExecutionId().replaceFirst("^default-test$", "");
                try {
                    String includes = isFailsafe ? Surefire.INTEGRATION_TESTS : Surefire.UNIT_TESTS;
                    tasks.put(project.getId() + "@" + id, new Surefire(event).describe(id, includes));
                } catch (IOException | ReflectiveOperationException e) {
                    throw new MojoExecutionException("kraftbed cannot read the settings of " + plugin + ": " + e, e);
                }
                executed.add(project.getId() + plugin);
            } else if (parameters.text("skipTests").equals("false")) {
                leaveOut(project, "the tests of " + plugin + " are left out");
            }
        }
        parameters.switchOn("skipTests");
    }

    @Override
    public void afterMojoExecutionSuccess(MojoExecutionEvent event) { }

    @Override
    public void afterExecutionFailure(MojoExecutionEvent event) { }

    @Override
    public synchronized void afterSessionEnd(MavenSession session) throws MavenExecutionException {
        for (MavenProject project : selected) {
            if (!new File(project.getBuild().getTestOutputDirectory()).isDirectory()) {
                continue;
            }
            if (!executed.contains(project.getId() + SUREFIRE)) {
                leaveOut(project, "`mvn test` does not call Surefire; --build-option=verify adds the later phases");
            }
            Plugin failsafe = project.getPlugin("org.apache.maven.plugins:" + FAILSAFE);
            if (failsafe != null && !failsafe.getExecutions().isEmpty()
                && !executed.contains(project.getId() + FAILSAFE)) {
                leaveOut(project, "the integration tests of Failsafe run only with --build-option=verify");
            }
        }
        if (!selected.isEmpty()) {
            write(session);
        }
    }

    private void leaveOut(MavenProject project, String sentence) {
        otherTests.computeIfAbsent(real(project.getBasedir()), folder -> new TreeSet<>()).add(sentence);
    }

    private void write(MavenSession session) throws MavenExecutionException {
        List<File> modules = new ArrayList<>();
        List<Object> inputs = new ArrayList<>();
        List<String> outputs = new ArrayList<>();
        inputs.add(session.getRequest().getUserSettingsFile());
        inputs.add(session.getRequest().getGlobalSettingsFile());
        inputs.add(session.getRequest().getUserToolchainsFile());
        for (MavenProject project : reactor) {
            modules.add(real(project.getBasedir()));
            inputs.addAll(project.getCompileSourceRoots());
            inputs.addAll(project.getTestCompileSourceRoots());
            project.getResources().forEach(resource -> inputs.add(resource.getDirectory()));
            project.getTestResources().forEach(resource -> inputs.add(resource.getDirectory()));
            for (MavenProject parent = project.getParent(); parent != null; parent = parent.getParent()) {
                inputs.add(parent.getFile() != null ? parent.getFile() : new File(
                    session.getLocalRepository().getBasedir(),
                    session.getLocalRepository().pathOf(parent.getArtifact())));
            }
            outputs.add(project.getBuild().getDirectory());
            outputs.add(project.getBuild().getOutputDirectory());
            outputs.add(project.getBuild().getTestOutputDirectory());
        }
        inputs.removeIf(input -> input == null);
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("modules", modules);
        description.put("inputs", inputs);
        description.put("outputs", outputs);
        description.put("tasks", tasks.values());
        description.put("other_tests", otherTests);
        try {
            byte[] bytes = Json.of(description).getBytes(StandardCharsets.UTF_8);
            Files.write(Paths.get(System.getenv("KRAFTBED_ANSWER")), bytes);
        } catch (IOException e) {
            throw new MavenExecutionException("kraftbed cannot write its description of the tests", e);
        }
    }

    static File real(File file) {
        try {
            return file.getCanonicalFile();
        } catch (IOException e) {
            return file;
        }
    }
}
