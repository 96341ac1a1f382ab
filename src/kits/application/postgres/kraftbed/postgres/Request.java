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
        /** Starts a server with an empty cluster, in place of that of an earlier run. */
        CREATE,
        /** Starts the server again, with the files that its kill has left. */
        RECOVER,
        KILL,
        ADVANCE,
        OPEN,
        SEND,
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
