package kraftbed.postgres;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * All that a server has done until each of its processes waits again.
 *
 * @param trouble empty, or the reason why the run cannot go on
 * @param nextMs the time of the server's next timer
 */
public record Response(String trouble, long nextMs, List<Output> outputs) {
    private static final int TROUBLE_LETTERS_MAX = 4000;

    /** The bytes for the client of one connection. */
    public record Output(int connection, byte[] bytes, boolean isClosed) { }

    static Response ofTrouble(String trouble) {
        return new Response(trouble.substring(0, Math.min(trouble.length(), TROUBLE_LETTERS_MAX)), 0, List.of());
    }

    public static Response read(DataInputStream from) throws IOException {
        Response response = new Response(from.readUTF(), from.readLong(), new ArrayList<>());
        for (int left = from.readInt(); left > 0; left--) {
            response.outputs.add(new Output(from.readInt(), from.readNBytes(from.readInt()), from.readBoolean()));
        }
        return response;
    }

    void write(DataOutputStream to) throws IOException {
        to.writeUTF(trouble);
        to.writeLong(nextMs);
        to.writeInt(outputs.size());
        for (Output output : outputs) {
            to.writeInt(output.connection);
            to.writeInt(output.bytes.length);
            to.write(output.bytes);
            to.writeBoolean(output.isClosed);
        }
    }
}
