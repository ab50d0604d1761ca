package tocsin.testkit.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import tocsin.testkit.run.TestResult.Outcome;

/// Finds and reads the XML reports of Surefire and Failsafe.
final class Reports {
  /// The error with which `StarvationExtension` marks a test.
  private static final String STARVED = "tocsin.testkit.starvation.StarvedError";

  private static final List<String> FOLDERS =
      List.of("target/surefire-reports", "target/failsafe-reports");

  private Reports() {}

  /// The folders of a checkout's modules. Each has the name of its artifact.
  static List<Path> modules(Path root) throws IOException {
    try (Stream<Path> folders = Files.walk(root, 2)) {
      return folders
          .filter(folder -> !folder.equals(root))
          .filter(folder -> Files.exists(folder.resolve("pom.xml")))
          .sorted()
          .toList();
    }
  }

  /// Deletes a module's reports, so that those of an earlier run are not counted.
  static void delete(Path module) throws IOException {
    for (Path file : files(module)) {
      Files.delete(file);
    }
  }

  /// The results of all tests that have run in a module.
  static List<TestResult> read(Path module) throws IOException {
    var results = new ArrayList<TestResult>();
    for (Path file : files(module)) {
      if (file.getFileName().toString().matches("TEST-.*\\.xml")) {
        children(parse(file), "testcase").forEach(test -> results.add(result(test)));
      }
    }
    return results;
  }

  private static List<Path> files(Path module) throws IOException {
    var files = new ArrayList<Path>();
    for (String name : FOLDERS) {
      Path folder = module.resolve(name);
      if (Files.isDirectory(folder)) {
        try (Stream<Path> entries = Files.list(folder)) {
          entries.filter(Files::isRegularFile).sorted().forEach(files::add);
        }
      }
    }
    return files;
  }

  private static Element parse(Path file) throws IOException {
    try {
      return DocumentBuilderFactory.newDefaultInstance()
          .newDocumentBuilder()
          .parse(file.toFile())
          .getDocumentElement();
    } catch (SAXException | ParserConfigurationException e) {
      throw new IOException("cannot read the report " + file + ": " + e.getMessage(), e);
    }
  }

  private static TestResult result(Element test) {
    String className = test.getAttribute("classname");
    String name = test.getAttribute("name");
    List<Element> failures = children(test, "failure", "error");
    if (failures.isEmpty()) {
      boolean skipped = !children(test, "skipped").isEmpty();
      return new TestResult(className, name, skipped ? Outcome.SKIPPED : Outcome.PASSED, "", "");
    }
    String trace = text(failures);
    // JUnit adds a later failure, such as one of an @AfterEach method, as suppressed.
    boolean starved =
        failures.stream().allMatch(failure -> failure.getAttribute("type").equals(STARVED))
            && !trace.contains("\tSuppressed: ");
    String output = text(children(test, "system-out", "system-err"));
    return new TestResult(
        className, name, starved ? Outcome.STARVED : Outcome.FAILED, trace, output);
  }

  private static List<Element> children(Element parent, String... tags) {
    NodeList nodes = parent.getChildNodes();
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(node -> List.of(tags).contains(node.getNodeName()))
        .map(Element.class::cast)
        .toList();
  }

  private static String text(List<Element> elements) {
    return elements.stream().map(Element::getTextContent).collect(Collectors.joining("\n"));
  }
}
