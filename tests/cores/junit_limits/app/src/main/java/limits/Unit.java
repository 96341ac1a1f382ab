package limits;

public interface Unit {
    String symbol();

    class Meter implements Unit {
        @Override
        public String symbol() {
            return "m";
        }
    }

    class Seconds {
        public static Unit provider() {
            return () -> "s";
        }
    }
}
