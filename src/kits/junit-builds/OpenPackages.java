/** Prints the options that open the JDK to reflection, as Java 8 to 15 do by themselves. */
final class OpenPackages {
    private OpenPackages() { }

    public static void main(String[] arguments) {
        java.lang.module.ModuleFinder.ofSystem().findAll().stream().map(found -> found.descriptor())
            .filter(module -> module.name().matches("java\\..*|jdk\\.(unsupported|management|httpserver|compiler)"))
            .flatMap(module -> module.packages().stream().map(name -> module.name() + "/" + name))
            .filter(name -> !name.contains("/jdk.internal.")).sorted()
            .forEach(name -> System.out.println("--add-opens=" + name + "=ALL-UNNAMED"));
    }
}
