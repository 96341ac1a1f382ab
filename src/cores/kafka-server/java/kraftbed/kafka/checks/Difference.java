package kraftbed.kafka.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.node.MetadataImageNode;
import org.apache.kafka.image.node.MetadataNode;

/** The entries in which two images of the metadata differ, by their paths in Kafka's metadata shell. */
record Difference(MetadataImage own, int otherNode, MetadataImage other) {
    private static final int ENTRIES_SHOWN = 3;

    @Override
    public String toString() {
        List<String> found = new ArrayList<>();
        compare("", new MetadataImageNode(own), new MetadataImageNode(other), found);
        String shown = found.stream().limit(ENTRIES_SHOWN).collect(Collectors.joining("; "));
        return found.size() <= ENTRIES_SHOWN ? shown : shown + "; and " + (found.size() - ENTRIES_SHOWN) + " more";
    }

    private void compare(String path, MetadataNode here, MetadataNode there, List<String> found) {
        if (here == there) {
            // The shell lists some names for which it has no entry.
            return;
        } else if (here == null || there == null) {
            String owner = here == null ? "node " + otherNode : "this node";
            found.add("only " + owner + " has " + path + " " + (here == null ? there : here).stringify());
        } else if (here.isDirectory()) {
            Set<String> names = new TreeSet<>(here.childNames());
            names.addAll(there.childNames());
            // The topics are also listed by their names.
            names.removeAll(List.of("provenance", "byId"));
            names.forEach(name -> compare(path + "/" + name, here.child(name), there.child(name), found));
        } else if (!here.stringify().equals(there.stringify())) {
            found.add(path + " has " + only(here, there) + " here, and " + only(there, here) + " at node " + otherNode);
        }
    }

    /** The fields of an entry that its counterpart lacks. */
    private static String only(MetadataNode entry, MetadataNode counterpart) {
        return fields(entry).stream().filter(it -> !fields(counterpart).contains(it)).collect(Collectors.joining(", "));
    }

    private static List<String> fields(MetadataNode entry) {
        return List.of(entry.stringify().split(", (?=\\w+=)"));
    }
}
