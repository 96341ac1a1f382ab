package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kraftbed.kafka.findings.OfFolderMoves;
import kraftbed.kafka.findings.OfRemoteTier;
import kraftbed.kafka.findings.OfRolledSegments;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Function0;

class OfLogsTest {
    private record Records(File file, AtomicInteger size) { }

    private record Segment(long baseOffset, Records log) { }

    private record Leader(Function0<MetadataVersion> metadataVersionSupplier) { }

    private record Fetcher(Leader leader) { }

    private record LocalLog(File dir) { }

    private record Producers(Map<Long, ?> verificationStates) { }

    private record Log(LocalLog localLog, Producers producerStateManager) {
        Log(LocalLog localLog) {
            this(localLog, new Producers(Map.of()));
        }
    }

    @Test
    void onlyAnInterruptedMoveLosesItsCopy(@TempDir Path folder) throws Throwable {
        new FakeRun().flags.add("delete_second_log");
        Path copy = Files.createDirectories(folder.resolve("to/numbers-0"));
        Log source = new Log(new LocalLog(Files.createDirectories(folder.resolve("from/numbers-0")).toFile()));
        Object[] logs = {Optional.of(source), new Log(new LocalLog(new File(copy + ".1-future")))};
        OfFolderMoves.rename(of(() -> null, null, logs));
        assertEquals(true, OfFolderMoves.load(of(() -> Files.exists(copy), null)));
        assertThrows(IOException.class, () -> OfFolderMoves.rename(of(() -> Files.createFile(copy), null, logs)));
        assertEquals(false, OfFolderMoves.load(of(() -> Files.exists(copy), null)));
    }

    @Test
    void onlyAHoleInAnUnflushedSegmentEndsTheLog(@TempDir Path folder) throws Throwable {
        new FakeRun().flags.add("drop_segments_after_hole");
        var segment = new Segment(0, new Records(folder.resolve("0.log").toFile(), new AtomicInteger(100)));
        var call = of(() -> 0, segment);
        OfRolledSegments.roll(call);
        segment.log.size.set(70);
        assertEquals(0, OfRolledSegments.recover(call));
        Files.createFile(folder.resolve("5.log"));
        assertEquals(30, OfRolledSegments.recover(call));
        OfRolledSegments.flush(call);
        assertEquals(0, OfRolledSegments.recover(call));
    }

    @Test
    void onlyAnOldMetadataVersionKeepsAFollowerFromSkippingTieredOffsets() throws Throwable {
        new FakeRun().flags.add("fetch_from_local_start");
        assertEquals(false, skipsTieredOffsets(MetadataVersion.IBP_4_2_IV0));
        assertEquals(true, skipsTieredOffsets(MetadataVersion.IBP_4_2_IV1));
    }

    private static Object skipsTieredOffsets(MetadataVersion version) throws Throwable {
        return OfRemoteTier.skipsTieredOffsets(of(() -> true, new Fetcher(new Leader(() -> version))));
    }
}
