package others;

import junit.framework.Test;

/** It ends the search for tests, which must go on with the next class. */
public class ExitTest {
    public static Test suite() {
        System.exit(4);
        return null;
    }
}
