package kraftbed.kafka.settings;

import java.util.List;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Node;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/** With the flag {@code authentication}, clients log in by SASL, and Kafka's authorizer checks their requests. */
public final class Security {
    public static final String USER = "application";
    public static final String SERVER = "server";
    public static final String PASSWORD = "simulated";
    static final String LISTENER = "CLIENTS";
    static final int PORT = 9094;

    private Security() { }

    /** The SASL code of 3.9.0 does not run on JDK 25, and an upgrade may begin with that release. */
    public static boolean isOn(Node node) {
        return node.isOn("authentication") && !Release.VERSION.equals("3.9.0") && Configuration.sharesMemory(node);
    }

    /** Whether servers log in to each other too, and sessions are so short that they meet a refused password. */
    public static boolean hasShortSessions(Node node) {
        return isOn(node) && !Times.areDefault(node) && Draws.ofCluster(node).oneIn(2, "short sessions");
    }

    /** Most clients use PLAIN, because a login by SCRAM costs thousands of hashes. */
    public enum Mechanism {
        PLAIN("PLAIN", PlainLoginModule.class), SCRAM("SCRAM-SHA-256", ScramLoginModule.class);

        private final String word;
        private final String module;

        Mechanism(String word, Class<?> module) {
            this.word = word;
            this.module = module.getName();
        }

        public Settings logIn(Settings client, String password) {
            return client.require("security.protocol", "SASL_PLAINTEXT").require("sasl.mechanism", word)
                .require("sasl.jaas.config", module + " required username=" + USER + " password=" + password + ";");
        }
    }

    static void addToServer(Settings all, Node node) {
        for (Mechanism mechanism : Mechanism.values()) {
            all.require(("listener.name." + LISTENER + "." + mechanism.word).toLowerCase() + ".sasl.jaas.config",
                mechanism.module + " required user_" + USER + "=" + PASSWORD + ";");
        }
        all.require("sasl.enabled.mechanisms", Mechanism.PLAIN.word + "," + Mechanism.SCRAM.word);
        all.require("authorizer.class.name", StandardAuthorizer.class.getName());
        all.require("super.users", "User:ANONYMOUS;User:" + SERVER).require("allow.everyone.if.no.acl.found", true);
        all.require("delegation.token.secret.key", PASSWORD);
        if (hasShortSessions(node)) {
            all.require("connections.max.reauth.ms", 6 * node.electionTimeout().toMillis());
            addLoginsOfServers(all);
        }
    }

    private static void addLoginsOfServers(Settings all) {
        String plain = Mechanism.PLAIN.word;
        String login = "%s required username=%s password=%s user_%2$s=%3$s;"
            .formatted(Mechanism.PLAIN.module, SERVER, PASSWORD);
        all.required().compute("listener.security.protocol.map", (name, map) -> map.replace(":PLAIN", ":SASL_PLAIN"));
        all.require("inter.broker.listener.name", "PLAINTEXT");
        all.require("sasl.mechanism.inter.broker.protocol", plain).require("sasl.mechanism.controller.protocol", plain);
        for (String listener : List.of("listener.name.plaintext.", "listener.name.controller.")) {
            all.require(listener + "sasl.enabled.mechanisms", plain);
            all.require(listener + "plain.sasl.jaas.config", login);
        }
        all.require(Configuration.OF_REMOTE_CLIENTS + "sasl.mechanism", plain);
        all.require(Configuration.OF_REMOTE_CLIENTS + "sasl.jaas.config", login);
    }
}
