package kraftbed.kafka.settings;

import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Node;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/** With the flag {@code authentication}, clients log in by SASL, and Kafka's authorizer checks their requests. */
public final class Security {
    public static final String USER = "application";
    public static final String PASSWORD = "simulated";
    static final String LISTENER = "CLIENTS";
    static final int PORT = 9094;

    private Security() { }

    /** The SASL code of 3.9.0 does not run on JDK 25, and an upgrade may begin with that release. */
    public static boolean isOn(Node node) {
        return node.isOn("authentication") && !Release.VERSION.equals("3.9.0") && Configuration.sharesMemory(node);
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

    static void addToServer(Settings all) {
        for (Mechanism mechanism : Mechanism.values()) {
            all.require(("listener.name." + LISTENER + "." + mechanism.word).toLowerCase() + ".sasl.jaas.config",
                mechanism.module + " required user_" + USER + "=" + PASSWORD + ";");
        }
        all.require("sasl.enabled.mechanisms", Mechanism.PLAIN.word + "," + Mechanism.SCRAM.word);
        all.require("authorizer.class.name", StandardAuthorizer.class.getName());
        // Servers call each other without a login.
        all.require("super.users", "User:ANONYMOUS").require("allow.everyone.if.no.acl.found", true);
        all.require("delegation.token.secret.key", PASSWORD);
    }
}
