package kraftbed.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class that is wrongly shared carries state from one node, or one run, to the next. */
class SharingTest {
    @TempDir
    Path folder;

    @Test
    void provablyConstantClassesAreShared() throws IOException {
        assertEquals(List.of(), withOwnStatics("""
            class Stateless { int field; static final int SIZE = 1; }
            class Values { static final java.util.List<Integer> SIZES = java.util.List.of(Math.max(1, 2)); }
            record Point(int x) { static final Point ORIGIN = new Point(0); }
            enum Colour { RED, GREEN }
            class Derived { static final Point ORIGIN = Point.ORIGIN; static final Runnable IDLE = () -> { }; }
            """));
    }

    @Test
    void classesThatCanChangeAreNotShared() throws IOException {
        assertEquals(List.of("Array", "Clock", "Collection", "Holder", "Mode", "Variable"), withOwnStatics("""
            class Variable { static int count; }
            class Array { static final int[] SIZES = {1}; }
            class Collection { static final Object NAMES = new java.util.ArrayList<String>(); }
            class Clock { static final long START = System.nanoTime(); }
            class Cell { int value; }
            class Holder { static final Cell CELL = new Cell(); }
            enum Mode { ONLY; int uses; }
            """));
    }

    @Test
    void classesThatDependOnAnUnsharedClassAreNotShared() throws IOException {
        assertEquals(List.of("Child", "First", "Reader", "Second", "Variable"), withOwnStatics("""
            class Variable { static int count; }
            class Child extends Variable { }
            class Reader { static final int COUNT = Variable.count; }
            class First { static final Integer VALUE = Second.VALUE; }
            class Second { static final Integer VALUE = First.VALUE; }
            """));
    }

    private List<String> withOwnStatics(String source) throws IOException {
        Program program = new Sample(folder, source).program;
        return program.files.keySet().stream().filter(program::hasOwnStatics)
            .map(name -> name.substring("sample/".length())).toList();
    }
}
