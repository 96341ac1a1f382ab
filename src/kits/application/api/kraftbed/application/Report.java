package kraftbed.application;

import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;

/** The first failed run in a JUnit report of kraftbed. */
record Report(String scenario, String seed, String text) {
    static Report read(Path file) throws Exception {
        Element failure = (Element) DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile())
            .getElementsByTagName("failure").item(0);
        Element run = (Element) failure.getParentNode();
        // The first paragraph repeats the message, and has a replay for the command line.
        String[] paragraphs = failure.getTextContent().split("\n\n", 2);
        return new Report(((Element) run.getParentNode()).getAttribute("name"),
            run.getAttribute("name").replaceAll("\\D", ""),
            failure.getAttribute("message") + "\n\n" + paragraphs[paragraphs.length - 1]);
    }
}
