package kraftbed.jvm.threads;

/** Seeded random numbers, by SplitMix64. The JDK's generators cannot serve, because their hooks draw from here. */
public final class Draws {
    private long state;

    public Draws(long seed) {
        state = seed;
    }

    public long next() {
        long mixed = state += 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    public long peek() {
        return new Draws(state).next();
    }

    public int below(int end) {
        return (int) ((next() >>> 32) * end >>> 32);
    }

    public boolean oneIn(int count) {
        return below(count) == 0;
    }
}
