package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.apache.kafka.image.MetadataImage;
import org.junit.jupiter.api.Test;

class DifferenceTest {
    private static final MetadataImage ORDERS = Images.withTopic(MetadataImage.EMPTY, "orders");

    @Test
    void imagesThatDifferOnlyInTheirOffsetsHaveNone() {
        assertEquals("", new Difference(ORDERS, 2, Images.after(ORDERS)).toString());
    }

    @Test
    void namesOnlyTheFieldsThatDifferAndEachPartitionOnce() {
        MetadataImage own = Images.after(ORDERS, Images.inSync("orders", 0, 1));
        MetadataImage other = Images.after(ORDERS, Images.inSync("orders", 0, 2));
        assertEquals("/topics/byName/orders/0 has isr=[0, 1] here, and isr=[0, 2] at node 2",
            new Difference(own, 2, other).toString());
    }

    @Test
    void namesTheNodeThatHasAnEntryAlone() {
        String ofThis = new Difference(ORDERS, 2, MetadataImage.EMPTY).toString();
        assertTrue(ofThis.startsWith("only this node has /topics/byName/orders "), ofThis);
        String ofOther = new Difference(MetadataImage.EMPTY, 2, ORDERS).toString();
        assertTrue(ofOther.startsWith("only node 2 has /topics/byName/orders "), ofOther);
    }

    @Test
    void showsThreeEntriesAndCountsTheOthers() {
        MetadataImage many = ORDERS;
        for (String topic : List.of("a", "b", "c", "d", "e")) {
            many = Images.withTopic(many, topic);
        }
        String words = new Difference(many, 2, ORDERS).toString();
        assertTrue(words.contains("/byName/c ") && !words.contains("/byName/d "), words);
        assertTrue(words.endsWith("; and 2 more"), words);
    }
}
