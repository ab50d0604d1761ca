package tocsin.jepsen.release.surface;

import org.w3c.dom.Node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;

/// The Maven artifacts of a build: the packages of released types that each one holds, and the
/// artifacts that a project gets by depending on it.
final class ArtifactSurface {
    private static final String INHERITED_DEPENDENCIES =
            "/project/dependencies/dependency[groupId='io.tocsin' and not(optional='true') and"
                    + " (not(scope) or scope='compile') and not(type='test-jar' or classifier)]";

    private record Dependency(String artifact, List<String> exclusions) {}

    private final Listing packages = new Listing();
    private final Map<String, List<Dependency>> dependencies = new TreeMap<>();

    /// Reads the POMs and compiled classes of a checkout.
    ArtifactSurface(Path root, Set<String> releasedTypes) throws Exception {
        for (String module : texts(pom(root), "/project/modules/module")) {
            Node pom = pom(root.resolve(module));
            String artifact = texts(pom, "/project/artifactId").getFirst();
            var inherited = new ArrayList<Dependency>();
            for (Node dependency : nodes(pom, INHERITED_DEPENDENCIES)) {
                inherited.add(
                        new Dependency(
                                texts(dependency, "artifactId").getFirst(),
                                texts(dependency, "exclusions/exclusion/artifactId")));
            }
            dependencies.put(artifact, inherited);
            Path classes = root.resolve(module).resolve("target/classes");
            for (String type : releasedTypes) {
                if (Files.exists(classes.resolve(type.replace('.', '/') + ".class"))) {
                    packages.add(artifact, type.substring(0, type.lastIndexOf('.')));
                }
            }
        }
    }

    /// The packages of each artifact, in sections named `RELEASE ARTIFACT`.
    Listing held(String release) {
        var listing = new Listing();
        for (String artifact : packages.sections()) {
            packages.entries(artifact).forEach(name -> listing.add(release + " " + artifact, name));
        }
        return listing;
    }

    /// For each of these sections, the packages that its artifact now provides. One that is spread
    /// over several artifacts counts only if it provides them all.
    Listing provided(Set<String> sections) {
        var listing = new Listing();
        for (String section : sections) {
            var reachable = new HashSet<String>();
            collect(section.substring(section.indexOf(' ') + 1), List.of(), reachable);
            var names = new HashSet<String>();
            reachable.forEach(artifact -> names.addAll(packages.entries(artifact)));
            packages.sections().stream()
                    .filter(artifact -> !reachable.contains(artifact))
                    .forEach(artifact -> names.removeAll(packages.entries(artifact)));
            names.forEach(name -> listing.add(section, name));
        }
        return listing;
    }

    private void collect(String artifact, List<String> excluded, Set<String> reachable) {
        reachable.add(artifact);
        for (Dependency next : dependencies.getOrDefault(artifact, List.of())) {
            if (!excluded.contains(next.artifact()) && !excluded.contains("*")) {
                collect(
                        next.artifact(),
                        Stream.concat(excluded.stream(), next.exclusions().stream()).toList(),
                        reachable);
            }
        }
    }

    private static Node pom(Path module) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(module.resolve("pom.xml").toFile());
    }

    private static XPathNodes nodes(Node from, String path) throws XPathExpressionException {
        return XPathFactory.newDefaultInstance()
                .newXPath()
                .evaluateExpression(path, from, XPathNodes.class);
    }

    private static List<String> texts(Node from, String path) throws XPathExpressionException {
        var texts = new ArrayList<String>();
        nodes(from, path).forEach(node -> texts.add(node.getTextContent().strip()));
        return texts;
    }
}
