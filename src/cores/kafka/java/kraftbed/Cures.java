package kraftbed;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/** The cures that are switched on for one process of a node. */
public final class Cures {
    final int node;
    private final Set<Cure> on = EnumSet.noneOf(Cure.class);
    private final Set<String> reported = new HashSet<>();
    private final Outputs outputs;

    Cures(Start start, Outputs outputs) {
        this.outputs = outputs;
        node = start.node;
        for (Cure cure : Cure.values()) {
            if (cure.misfit == null && start.isOn(cure.word))
                on.add(cure);
        }
    }

    public boolean has(Cure cure) {
        return on.contains(cure);
    }

    /** Tells the simulator that a cure has prevented a finding. The text goes on from "node 1 would". */
    public void report(Cure cure, String finding, String text) {
        if (reported.add(finding))
            outputs.tellCured(cure.word, finding, "node " + node + " would " + text);
    }
}
