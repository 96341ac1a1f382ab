package example;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** A request to the primary, and the server's client. Each request has its own connection, and gets entries back. */
record Request(Operation operation, List<Entry> entries, int position) {
    enum Operation {
        /** Reads the keys at one moment. */
        GET,
        /** Writes all entries, or none. */
        PUT,
        /** Writes the second entry if the first one holds, and returns what it found. */
        COMPARE_AND_SET,
        /** Returns the log from the position on. */
        COPY
    }

    Request(Operation operation, Entry... entries) {
        this(operation, List.of(entries), 0);
    }

    static Request read(Socket socket) throws IOException {
        DataInputStream input = input(socket);
        return new Request(Operation.values()[input.readByte()], Entry.read(input), input.readInt());
    }

    static void respond(Socket socket, List<Entry> response) throws IOException {
        DataOutputStream output = output(socket);
        Entry.write(output, response);
        output.flush();
    }

    List<Entry> sendTo(InetSocketAddress primary, Duration timeout) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(primary, (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            DataOutputStream output = output(socket);
            output.writeByte(operation.ordinal());
            Entry.write(output, entries);
            output.writeInt(position);
            output.flush();
            return Entry.read(input(socket));
        }
    }

    private static DataInputStream input(Socket socket) throws IOException {
        return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    private static DataOutputStream output(Socket socket) throws IOException {
        return new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }
}
