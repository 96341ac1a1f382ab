package kraftbed.kafka;

import com.github.luben.zstd.util.Native;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import kraftbed.kafka.causes.Lockout;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.checks.Durability;
import kraftbed.kafka.checks.Exceptions;
import kraftbed.kafka.checks.Limits;
import kraftbed.kafka.checks.Metadata;
import kraftbed.kafka.checks.Responses;
import kraftbed.kafka.checks.Stalls;
import kraftbed.kafka.checks.SyncedRecords;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.clients.Client;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.common.story.Requests;
import kraftbed.kafka.settings.Catalog;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Limit;
import kraftbed.kit.Core;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;

/** Whole Apache Kafka as a core: its servers on the nodes, and its Java clients on machines of their own. */
public final class Adapter {
    private Adapter() { }

    public static void main(String[] arguments) throws ClassNotFoundException {
        // SLF4J would warn that it finds the adapter's logger twice: rewritten, and as it was compiled.
        PrintStream error = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        LoggerFactory.getILoggerFactory();
        System.setErr(error);
        loadCodecs();
        // Their assertions must be declared before the first run.
        for (Class<?> check : List.of(Durability.class, Metadata.class, Exceptions.class, SyncedRecords.class,
            Responses.class, Limits.class, Stalls.class)) {
            Class.forName(check.getName());
        }
        Traffic.declare();
        Responses.declare();
        Limit.declare();
        Lockout.declare();
        Calls.declare();
        Catalog catalog = new Catalog();
        Core core = new Core("kafka-server", Release.VERSION).feature("fixed_observers").feature("topics")
            .feature("fault_reports");
        Configuration.declare(core);
        Finding.declare(core);
        core.fault("wipe").workload(Client.workload(catalog)).describe(Requests::new)
            .serve(KafkaNode.class, node -> KafkaNode.start(node, catalog));
    }

    /** Their native libraries must be loaded before the first run. */
    private static void loadCodecs() {
        Native.load();
        Snappy.maxCompressedLength(1);
        LZ4Factory.fastestInstance();
        XXHashFactory.fastestInstance();
    }
}
