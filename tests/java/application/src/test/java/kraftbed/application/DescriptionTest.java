package kraftbed.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class DescriptionTest {
    private final Testbed bed = new Testbed(1, Database::new);
    @TempDir
    private Path folder;

    @Test
    void eachDependencyNeedsAHostNameOfItsOwn() {
        assertEquals("http://price-list", bed.httpService("Price list", request -> null).url());
        assertRefused("\"price_list\" twice", () -> bed.postgres("price_list"));
        assertRefused("expected a host name", () -> bed.postgres("localhost"));
        assertRefused("expected 0 to 1", () -> bed.application("Shop", () -> { }).host(2));
    }

    @Test
    void aQueryOutsideTheSimulationIsRefused() {
        assertRefused("expected that query in afterFaults", () -> bed.postgres("shop").rows("select 1"));
    }

    @Test
    void onlyAnApplicationWithoutADurableDiskIsWiped() {
        bed.postgres("shop");
        bed.application("Kept", () -> { }).durableDisk();
        assertFalse(Scenario.of(bed, "core").contains("wipe"));
        bed.application("Lost", () -> { });
        assertTrue(Scenario.of(bed, "core").contains("{ \"wipe\": { \"any\": [\"app2_lost\"] } }"));
    }

    @Test
    void aSettingThatTheSimulationNeedsIsRefused() {
        SqlDatabase database = bed.postgres("shop");
        assertRefused("found the setting \"Port\"", () -> database.setting("Port", "5433"));
        assertRefused("expected one line", () -> database.setting("timezone", "UTC'\nport = '1"));
    }

    @Test
    void aRebuiltJarReplacesItsUnpackedParts() throws IOException {
        unpack(jar("shop.jar", "BOOT-INF/classes/old.yml"));
        List<Path> parts = unpack(jar("shop.jar", "BOOT-INF/classes/new.yml", "BOOT-INF/lib/json-1.0.jar"));
        assertEquals(Set.of("META-INF", "new.yml"), Set.of(parts.get(0).toFile().list()));
        assertTrue(parts.get(1).endsWith("json-1.0.jar"));
    }

    @Test
    void jarsThatCannotRunAreRefused() throws IOException {
        assertRefused("no file", () -> unpack(folder.resolve("missing.jar")));
        assertRefused("expected a jar", () -> unpack(Files.writeString(folder.resolve("text.jar"), "text")));
        Path first = jar("a.jar", "BOOT-INF/lib/json-1.0.jar", "BOOT-INF/classes/shop/Main.class");
        assertEquals(4, unpack(first, jar("b.jar", "BOOT-INF/lib/json-1.0.jar")).size());
        assertRefused("one version of each library", () -> unpack(first, jar("c.jar", "BOOT-INF/lib/json-2.0.jar")));
        assertRefused("shop/Main.class", () -> unpack(first, jar("d.jar", "BOOT-INF/classes/shop/Main.class")));
    }

    @Test
    void aReplayNamesOnlyAModuleThatAPomLists() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<modules><module>services/shop</module></modules>");
        assertEquals(Path.of("services/shop"), Runs.moduleOf(folder.resolve("services/shop")));
        assertEquals(Path.of(""), Runs.moduleOf(folder.resolve("other")));
    }

    private List<Path> unpack(Path... jars) throws IOException {
        return ExecutableJar.unpack(Stream.of(jars).map(ExecutableJar::new).toList(), folder.resolve("unpacked"));
    }

    /** Each entry has the name of the jar as its content. */
    private Path jar(String name, String... entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "shop.Main");
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)), manifest)) {
            for (String entry : entries) {
                jar.putNextEntry(new JarEntry(entry));
                jar.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return folder.resolve(name);
    }

    private static void assertRefused(String words, Executable code) {
        String message = assertThrows(IllegalArgumentException.class, code).getMessage();
        assertTrue(message.contains(words), message);
    }
}
