package example;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A key with its value, in the log and in messages. The value of a missing or deleted key is null. */
record Entry(String key, byte[] value) {
    static void write(DataOutput to, List<Entry> entries) throws IOException {
        to.writeInt(entries.size());
        for (Entry entry : entries) {
            to.writeUTF(entry.key);
            to.writeInt(entry.value == null ? -1 : entry.value.length);
            if (entry.value != null) {
                to.write(entry.value);
            }
        }
    }

    static List<Entry> read(DataInput from) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (int left = from.readInt(); left > 0; left--) {
            String key = from.readUTF();
            int length = from.readInt();
            byte[] value = length < 0 ? null : new byte[length];
            if (value != null) {
                from.readFully(value);
            }
            entries.add(new Entry(key, value));
        }
        return entries;
    }
}
