package kraftbed.postgres;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The state in which each run of a test finds its server.
 *
 * @param settings lines of {@code postgresql.conf}
 */
public record SetUp(String database, String settings, List<Script> scripts) {
    /** A script for psql. The path is that of a file in the project, or empty. */
    public record Script(String path, byte[] bytes) {
        private static final int HEADER_BYTES = 100;

        /** Whether pg_dump or pg_dumpall has written it. Without its zero bytes, UTF-16 reads the same. */
        boolean isDump() {
            String header = new String(bytes, 0, Math.min(bytes.length, HEADER_BYTES), StandardCharsets.ISO_8859_1);
            return header.replace("\0", "").matches("(?s).*-- PostgreSQL database (cluster )?dump.*");
        }
    }

    /** The error is empty if all scripts have run. */
    public record Result(String error, boolean hasRoles) {
        public static Result read(byte[] bytes) throws IOException {
            DataInputStream from = new DataInputStream(new ByteArrayInputStream(bytes));
            return new Result(from.readUTF(), from.readBoolean());
        }

        byte[] bytes() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream to = new DataOutputStream(bytes);
            to.writeUTF(error);
            to.writeBoolean(hasRoles);
            return bytes.toByteArray();
        }
    }

    static SetUp read(byte[] bytes) throws IOException {
        DataInputStream from = new DataInputStream(new ByteArrayInputStream(bytes));
        SetUp setUp = new SetUp(from.readUTF(), from.readUTF(), new ArrayList<>());
        for (int left = from.readInt(); left > 0; left--) {
            setUp.scripts.add(new Script(from.readUTF(), from.readNBytes(from.readInt())));
        }
        return setUp;
    }

    public byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream to = new DataOutputStream(bytes);
        to.writeUTF(database);
        to.writeUTF(settings);
        to.writeInt(scripts.size());
        for (Script script : scripts) {
            to.writeUTF(script.path);
            to.writeInt(script.bytes.length);
            to.write(script.bytes);
        }
        return bytes.toByteArray();
    }
}
