package testng;

import org.testng.annotations.Test;

public class Made {
    private final int number;

    public Made(int number) { this.number = number; }

    @Test public void isPositive() { assert number > 0; }

    @Test public void isOne() { assert number == 1; }
}
