package kraftbed.postgres;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * A request of the simulated machine to its real server. The server first lets its clock run up to {@code nowMs}.
 *
 * @param server a name that no other server of this controller has at the same time
 * @param number the connection, or the seed of a start
 */
public record Request(Action action, String server, long nowMs, int number, byte[] bytes) {
    public enum Action {
        /** Replaces the cluster of an earlier run. The bytes are a {@link SetUp}, and the output is its result. */
        CREATE,
        /** Starts the server, with the files that its set-up or its kill has left. */
        START,
        KILL,
        ADVANCE,
        OPEN,
        SEND,
        /** The client has left. The server's output goes on until the server closes the connection. */
        CLOSE
    }

    static Request read(DataInputStream from) throws IOException {
        Action action = Action.values()[from.readByte()];
        return new Request(action, from.readUTF(), from.readLong(), from.readInt(), from.readNBytes(from.readInt()));
    }

    public void write(DataOutputStream to) throws IOException {
        to.writeByte(action.ordinal());
        to.writeUTF(server);
        to.writeLong(nowMs);
        to.writeInt(number);
        to.writeInt(bytes.length);
        to.write(bytes);
    }
}
