package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;

/// Builds and runs the example of the page on libraries, in a Maven project of its own.
///
/// Maven gets a local repository of symbolic links. `io/tocsin` leads to the files that `mvn
/// install` would copy, and everything else to the usual local repository.
@Tag("release")
@Jvms(2)
final class LibraryConsumerIT {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final String FLATTENED_POM = "target/flattened-pom.xml";
  private static final Path POM =
      ROOT.resolve("testing/jepsen/src/test/resources/library-consumer/pom.xml");

  @TempDir private Path project;
  @TempDir private Path repository;

  @BeforeEach
  void prepare() throws Exception {
    Files.writeString(
        project.resolve("pom.xml"),
        Files.readString(POM).replace("<!-- DEPENDENCY -->", example("xml")));
    Path sources = Files.createDirectories(project.resolve("src/main/java"));
    Files.writeString(sources.resolve("Example.java"), example("java"));
    Path local = localRepository();
    linkChildren(local, repository, "io");
    linkChildren(local.resolve("io"), repository.resolve("io"), "tocsin");
  }

  /// JUnit would warn about each link that leads out of the temporary directory.
  @AfterEach
  void removeLinks() throws IOException {
    for (Path file : walk(repository)) {
      if (Files.isSymbolicLink(file)) {
        Files.delete(file);
      }
    }
  }

  /// The page's code block in a language.
  private static String example(String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)\n```")
            .matcher(Files.readString(ROOT.resolve("docs/reference/libraries.md")));
    assertThat(block.find()).as("a block of %s", language).isTrue();
    return block.group(1);
  }

  @Test
  void theExampleOfTheManualPrintsWhatTheManualSays() throws Exception {
    install();
    String output =
        Commands.run(
                List.of(
                    "env",
                    "JAVA_HOME=" + System.getProperty("java.home"),
                    "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1",
                    "mvn",
                    "--batch-mode",
                    "--quiet",
                    "--file=" + project.resolve("pom.xml"),
                    "-Dmaven.repo.local=" + repository,
                    "compile",
                    "exec:exec"))
            .required();
    assertThat(output).contains(example("text"));
  }

  /// Copies the artifacts of this build into the repository.
  private void install() throws Exception {
    assertThat(ROOT.resolve(FLATTENED_POM)).as("the POM that mvn verify writes").exists();
    Document parent = parse(ROOT.resolve(FLATTENED_POM));
    String version = text(parent, "/project/version");
    copy(ROOT, version);
    NodeList modules = parent.getElementsByTagName("module");
    for (int i = 0; i < modules.getLength(); i++) {
      copy(ROOT.resolve(modules.item(i).getTextContent()), version);
    }
  }

  /// Maven does not take a link for an artifact.
  private void copy(Path module, String version) throws Exception {
    String artifact = text(parse(module.resolve("pom.xml")), "/project/artifactId");
    Path folder = Files.createDirectories(repository.resolve("io/tocsin", artifact, version));
    String name = artifact + "-" + version;
    var files =
        Map.of(
            name + ".pom",
            module.resolve(FLATTENED_POM),
            name + ".jar",
            module.resolve("target", name + ".jar"));
    for (var file : files.entrySet()) {
      if (Files.exists(file.getValue())) {
        Files.copy(file.getValue(), folder.resolve(file.getKey()));
      }
    }
  }

  /// The repository of the running build, which has `org/assertj/assertj-core/VERSION/JAR`.
  private static Path localRepository() throws Exception {
    var jar = Assertions.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(jar.toURI()).getParent().resolve("../../../..").normalize();
  }

  private static void linkChildren(Path from, Path into, String except) throws IOException {
    Files.createDirectories(into);
    try (Stream<Path> children = Files.list(from)) {
      for (Path child : children.filter(each -> !each.endsWith(except)).toList()) {
        Files.createSymbolicLink(into.resolve(child.getFileName()), child);
      }
    }
  }

  private static Document parse(Path pom) throws Exception {
    return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
  }

  private static String text(Document pom, String path) throws Exception {
    return XPathFactory.newInstance().newXPath().evaluate(path, pom);
  }

  private static List<Path> walk(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList();
    }
  }
}
