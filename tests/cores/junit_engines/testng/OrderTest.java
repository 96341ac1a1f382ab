package testng;

import org.testng.annotations.Test;

public class OrderTest {
    private int steps;

    @Test(priority = 1) public void opens() { steps++; }

    @Test(priority = 2) public void fills() { assert steps++ == 1; }

    @Test(priority = 3, dependsOnMethods = "fills") public void fails() { assert steps < 0; }

    @Test(priority = 4, dependsOnMethods = "fails") public void closes() { }
}
