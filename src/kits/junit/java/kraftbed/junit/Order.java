package kraftbed.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;

/** The kind of order in which the methods, or the nested classes, of a class run. */
enum Order {
    DEFAULT, DECLARED, RANDOM;

    static final String OF_CLASSES = "junit.jupiter.testclass.order.default";
    private static final String OF_METHODS = "junit.jupiter.testmethod.order.default";

    static Order ofMethods(Class<?> type, String engine, ConfigurationParameters settings) {
        if (engine.equals(Platform.JUPITER)) {
            return ofOrderer(type, "org.junit.jupiter.api.TestMethodOrder", settings.get(OF_METHODS));
        }
        boolean isDeclared = engine.equals(Platform.TESTNG)
            ? Stream.<AnnotatedElement>concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
                .flatMap(it -> Frameworks.annotation(it, "org.testng.annotations.Test").stream()).anyMatch(Order::ranks)
            : Stream.of("org.junit.FixMethodOrder", "org.junit.runner.OrderWith", "spock.lang.Stepwise")
                .anyMatch(it -> Frameworks.annotation(type, it).isPresent());
        return isDeclared ? DECLARED : DEFAULT;
    }

    static Order ofNestedClasses(Class<?> type, String engine, ConfigurationParameters settings) {
        return engine.equals(Platform.JUPITER)
            ? ofOrderer(type, "org.junit.jupiter.api.TestClassOrder", settings.get(OF_CLASSES)) : DEFAULT;
    }

    private static Order ofOrderer(Class<?> type, String annotation, Optional<String> configured) {
        return Frameworks.annotation(type, annotation).map(it -> Frameworks.read(it, "value").toString())
            .filter(name -> !name.endsWith("Orderer$Default")).or(() -> configured)
            .map(name -> name.strip().endsWith("Orderer$Random") ? RANDOM : DECLARED).orElse(DEFAULT);
    }

    private static boolean ranks(Annotation test) {
        return !Frameworks.read(test, "priority").equals(0) || Stream.of("dependsOnMethods", "dependsOnGroups")
            .anyMatch(it -> ((String[]) Frameworks.read(test, it)).length > 0);
    }
}
