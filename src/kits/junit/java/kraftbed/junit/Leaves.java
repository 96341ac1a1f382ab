package kraftbed.junit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Lists, in the order of execution, each node that is a test or may register tests, whatever its engine and its source.
 *
 * <p>Only a filter sees the trees of the engines before other filters have removed nodes.
 */
final class Leaves implements PostDiscoveryFilter {
    /** The fields are those of {@code Leaf} in kraftbed's {@code src/junit/leaves.rs}. */
    final List<Map<String, Object>> all = new ArrayList<>();
    private final Map<UniqueId, Map<String, Object>> byId = new HashMap<>();
    private final Set<UniqueId> engines = new HashSet<>();
    private final Class<?> selected;
    private final List<String> tags;
    private final ConfigurationParameters settings;

    Leaves(Class<?> selected, List<String> tags, ConfigurationParameters settings) {
        this.selected = selected;
        this.tags = tags;
        this.settings = settings;
    }

    @Override
    public FilterResult apply(TestDescriptor node) {
        TestDescriptor root = node;
        while (!root.isRoot()) {
            root = root.getParent().orElseThrow();
        }
        if (engines.add(root.getUniqueId())) {
            addChildren(root, selected, null);
        }
        if (byId.containsKey(node.getUniqueId())) {
            byId.get(node.getUniqueId()).put("passes_filters", true);
        }
        return FilterResult.included("");
    }

    /** {@code ordered} is the index of the first leaf of an enclosing class with a declared order, or null. */
    private void addChildren(TestDescriptor parent, Class<?> outer, Integer ordered) {
        Class<?> type = parent.getSource().orElse(null) instanceof ClassSource source ? source.getJavaClass() : outer;
        String engine = Platform.engineOf(parent.getUniqueId());
        Order methods = Order.ofMethods(type, engine, settings);
        boolean ordersClasses = engine.equals(Platform.JUPITER) && parent.getSource().isPresent()
            && (methods == Order.DECLARED || Order.ofNestedClasses(type, engine, settings) == Order.DECLARED);
        Integer first = ordered == null ? all.size() : ordered;
        for (TestDescriptor child : parent.getChildren()) {
            if (!child.isTest() && !(child.mayRegisterTests() && child.getChildren().isEmpty())) {
                addChildren(child, type, ordersClasses ? first : ordered);
                continue;
            }
            Map<String, Object> leaf = new TreeMap<>(Map.of("id", child.getUniqueId().toString(), "engine", engine,
                "class", type.getName(), "name", child.getDisplayName(), "tags", Tags.matching(tags, child),
                "first_of_class", methods == Order.RANDOM ? all.size() : first,
                "is_ordered", ordered != null || methods == Order.DECLARED));
            if (child.getSource().orElse(null) instanceof MethodSource method) {
                leaf.put("name", method.getMethodName());
            }
            all.add(leaf);
            byId.put(child.getUniqueId(), leaf);
        }
    }
}
