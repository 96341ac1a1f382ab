package kraftbed;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;

import kraftbed.misfit.Misfit;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the answers. What a node does is written at once, in the order in which its core does it. */
final class Outputs {
    static final Runnable NO_VIEW = () -> { };
    private static final Runnable NO_NETWORK = () -> { };

    private final JsonGenerator json;
    /** Tells what the node believes, if that has changed. It runs before each output, so that no output stands beside an old belief. */
    private Runnable view = NO_VIEW;
    /** Lets the network client work. It runs before each sync, because in production its thread works while the core waits for the disk. */
    private Runnable network = NO_NETWORK;
    /** Whether the core has waited for the disk in this step. */
    private boolean hasSynced;
    /** The reports of cures in this step. */
    private final List<Map<String, String>> cured = new ArrayList<>();

    Outputs(OutputStream stream) {
        try {
            json = new ObjectMapper().createGenerator(new BufferedOutputStream(stream, 1 << 20)).setRootValueSeparator(null);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    void beginLine() throws IOException {
        json.writeStartArray();
    }

    void endLine() throws IOException {
        json.writeEndArray();
        json.writeRaw('\n');
        json.flush();
    }

    void setView(Runnable view) {
        this.view = view;
    }

    void tellView() {
        view.run();
    }

    void withoutView(Runnable work) {
        Runnable hidden = view;
        view = NO_VIEW;
        work.run();
        view = hidden;
    }

    void tellCured(String cure, String finding, String text) {
        cured.add(new TreeMap<>(Map.of("cure", cure, "finding", finding, "text", text)));
    }

    void setNetwork(Runnable network) {
        this.network = network;
    }

    boolean hasSynced() {
        return hasSynced;
    }

    void beginStep() throws IOException {
        hasSynced = false;
        json.writeStartObject();
        json.writeArrayFieldStart("outputs");
    }

    /** A misfit makes the answer an error, whatever the node has done before. */
    void endStep(long next, boolean isStalled, Misfit misfit) throws IOException {
        view.run();
        view = NO_VIEW;
        network = NO_NETWORK;
        json.writeEndArray();
        if (next != Node.NEVER)
            json.writeNumberField("next", next);
        if (isStalled)
            json.writeBooleanField("stalled", true);
        if (!cured.isEmpty()) {
            json.writeFieldName("cured");
            write(cured);
            cured.clear();
        }
        if (misfit != null) {
            json.writeStringField("type", "error");
            json.writeNumberField("code", 10);
            json.writeStringField("text", misfit.getMessage());
        }
        json.writeEndObject();
    }

    void tellNothing() throws IOException {
        json.writeStartObject();
        json.writeEndObject();
    }

    /** Writes an object of this type. Its fields are given as name, value, name, value. */
    void tell(String type, Object... fields) {
        if (type.startsWith("sync")) {
            hasSynced = true;
            network.run();
        }
        view.run();
        writeObject(type, fields);
    }

    /** No view stands before a line of the log: the other outputs must be the same with and without these lines. */
    void log(String level, String text) {
        writeObject("log", "level", level, "text", text);
    }

    /** Writes an output without a view before it. */
    void writeObject(String type, Object... fields) {
        try {
            json.writeStartObject();
            json.writeStringField("type", type);
            for (int i = 0; i < fields.length; i += 2) {
                json.writeFieldName((String) fields[i]);
                write(fields[i + 1]);
            }
            json.writeEndObject();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    /** Does without Jackson's ways for objects and bytes, which take a tenth of a run's time. */
    private void write(Object value) throws IOException {
        if (value instanceof ByteBuffer bytes)
            writeBase64(bytes.duplicate());
        else if (value instanceof byte[] bytes)
            writeBase64(ByteBuffer.wrap(bytes));
        else if (value instanceof Object[] elements)
            write(Arrays.asList(elements));
        else if (value instanceof Map<?, ?> fields) {
            json.writeStartObject();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                json.writeFieldName(field.getKey().toString());
                write(field.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> elements) {
            json.writeStartArray();
            for (Object element : elements)
                write(element);
            json.writeEndArray();
        } else if (value instanceof Number number)
            json.writeNumber(number.longValue());
        else if (value instanceof Boolean truth)
            json.writeBoolean(truth);
        else
            json.writeString((String) value);
    }

    private void writeBase64(ByteBuffer bytes) throws IOException {
        ByteBuffer text = Base64.getEncoder().encode(bytes);
        json.writeRawUTF8String(text.array(), text.arrayOffset(), text.remaining());
    }
}
