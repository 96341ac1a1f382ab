package mistakes;

import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** The switch of the mistakes in this folder: flags of the core. */
public final class Mistake {
    private Mistake() { }

    /** The response with a generated mistake in half of the cases, or null for no response. */
    public static AbstractResponse answer(AbstractRequest request, AbstractResponse right) {
        if (!isOn("mistake_in_" + nameOf(request.apiKey())) || ThreadLocalRandom.current().nextBoolean()) {
            return right;
        }
        return Stream.of(Errors.values()).filter(error -> isOn("gets_" + nameOf(error))).findFirst()
            .map(error -> request.getErrorResponse(error.exception())).orElse(null);
    }

    /** A patch is compiled without the kit. */
    public static boolean isOn(String name) {
        try {
            Class<?> type = Class.forName("kraftbed.kit.Node");
            Object node = type.getMethod("current").invoke(null);
            return node != null && (boolean) type.getMethod("isOn", String.class).invoke(node, name);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the mistakes need the JVM kit", e);
        }
    }

    private static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
