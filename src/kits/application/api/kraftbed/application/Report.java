package kraftbed.application;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** A failed run in a JUnit report of kraftbed. */
record Report(String scenario, String seed, String text) {
    static Report read(Path file) throws Exception {
        NodeList all = elements(file, "failure");
        // Of several runs that fail in one way, only one has its story.
        Element failure = IntStream.range(0, all.getLength()).mapToObj(i -> (Element) all.item(i))
            .max(Comparator.comparing(it -> it.getTextContent().length())).orElseThrow();
        Element run = (Element) failure.getParentNode();
        // The first paragraph repeats the message, and has a replay for the command line.
        String[] paragraphs = failure.getTextContent().split("\n\n", 2);
        return new Report(((Element) run.getParentNode()).getAttribute("name"),
            run.getAttribute("name").replaceAll("\\D", ""),
            failure.getAttribute("message") + "\n\n" + paragraphs[paragraphs.length - 1]);
    }

    static int runsIn(Path file) throws Exception {
        return elements(file, "testcase").getLength();
    }

    private static NodeList elements(Path file, String name) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile())
            .getElementsByTagName(name);
    }
}
