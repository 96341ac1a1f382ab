package kraftbed.builds;

import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.resolver.filter.ScopeArtifactFilter;
import org.apache.maven.project.MavenProject;

/** The class path that Surefire gives to the tests. */
final class Libraries {
    final List<File> classPath = new ArrayList<>();
    /** The entries in which Surefire looks for tests. */
    final List<File> roots = new ArrayList<>();

    Libraries(Parameters parameters, MavenProject project, List<MavenProject> reactor) {
        roots.add(new File(parameters.text("testClassesDirectory")));
        classPath.addAll(roots);
        String classes = parameters.text("classesDirectory");
        classPath.add(new File(classes.isEmpty() ? project.getBuild().getOutputDirectory() : classes));
        String scope = parameters.text("classpathDependencyScopeExclude");
        for (Artifact artifact : project.getArtifacts()) {
            if (artifact.getArtifactHandler().isAddedToClasspath() && artifact.getFile() != null
                && (scope.isEmpty() || !new ScopeArtifactFilter(scope).include(artifact))
                && !matches(artifact, parameters.list("classpathDependencyExcludes"))) {
                classPath.add(classesOf(artifact, reactor));
                if (matches(artifact, parameters.list("dependenciesToScan"))) {
                    roots.add(classesOf(artifact, reactor));
                }
            }
        }
        for (String elements : parameters.list("additionalClasspathElements")) {
            for (String element : elements.split(",")) {
                classPath.add(project.getBasedir().toPath().resolve(element.trim()).toFile());
            }
        }
    }

    /** kraftbed knows the project's own classes by their folders, so a folder replaces the plain jar of a module. */
    private static File classesOf(Artifact artifact, List<MavenProject> reactor) {
        for (MavenProject module : reactor) {
            if (module.getGroupId().equals(artifact.getGroupId())
                && module.getArtifactId().equals(artifact.getArtifactId())
                && module.getVersion().equals(artifact.getBaseVersion()) && module.getPackaging().equals("jar")
                && module.getPlugin("org.apache.maven.plugins:maven-shade-plugin") == null) {
                if (!artifact.hasClassifier()) {
                    return new File(module.getBuild().getOutputDirectory());
                } else if (artifact.getClassifier().equals("tests")) {
                    return new File(module.getBuild().getTestOutputDirectory());
                }
            }
        }
        return artifact.getFile();
    }

    /** A pattern is a beginning of {@code group:artifact:type[:classifier]:version}, with wildcards. */
    private static boolean matches(Artifact artifact, List<String> patterns) {
        String name = String.join(":", artifact.getGroupId(), artifact.getArtifactId(), artifact.getType(), "");
        List<String> names = Arrays.asList(name + artifact.getBaseVersion(),
            name + Objects.toString(artifact.getClassifier(), "") + ":" + artifact.getBaseVersion());
        return patterns.stream().map(it -> it.replaceAll("(?<=^|:)(?=:|$)", "*"))
            .map(it -> Pattern.quote(it).replace("*", "\\E[^:]*\\Q") + "(:.*)?")
            .anyMatch(pattern -> names.stream().anyMatch(it -> it.matches(pattern)));
    }
}
