package kraftbed.application;

/**
 * A server that the applications call. The server has a machine of its own, keeps its disk, and starts before the
 * applications. The server is killed, paused and cut off, but no check judges the server.
 */
public sealed class Dependency permits SqlDatabase, HttpService {
    final Application program;

    Dependency(String name, Testbed.Code main) {
        program = new Application(name, "dependency_" + Application.hostOf(name).replaceAll("\\W", "_"), main);
        program.instances(1);
    }

    /** The host name of the server: the dependency's name in lower case. The server may listen at any port. */
    public String host() {
        return Application.hostOf(program.name);
    }

    /** As {@link Application#env(String, String)}. */
    public Dependency env(String variable, String value) {
        program.env(variable, value);
        return this;
    }

    /** As {@link Application#property}. */
    public Dependency property(String key, String value) {
        program.property(key, value);
        return this;
    }

    /** As {@link Application#file(String, String)}. */
    public Dependency file(String path, String text) {
        program.file(path, text);
        return this;
    }

    /** As {@link Application#file(String)}. */
    public Dependency file(String path) {
        program.file(path);
        return this;
    }
}
