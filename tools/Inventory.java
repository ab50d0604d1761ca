import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/// Writes the SBOM and the third-party notices of a staged distribution. Run by `tools/stage`.
///
/// Arguments: Maven's CycloneDX file, the editor's `package-lock.json` and the staging directory.
final class Inventory {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i).*(licen[cs]e|notice|copying)[^/]*(?<!\\.class)");

    private final ObjectNode bom;
    private final ArrayNode components = JSON.createArrayNode();

    /// Each distinct licence text or notice, with its origins.
    private final Map<String, Set<String>> texts = new LinkedHashMap<>();

    private Inventory(ObjectNode bom) {
        this.bom = bom;
    }

    public static void main(String[] arguments) throws IOException {
        Path stage = Path.of(arguments[2]);
        var inventory = new Inventory((ObjectNode) JSON.readTree(Path.of(arguments[0]).toFile()));
        inventory.addJars(stage.resolve("lib"));
        inventory.addEditor(JSON.readTree(Path.of(arguments[1]).toFile()));
        inventory.addRuntime();
        String version = Files.readString(stage.resolve("VERSION")).strip();
        Files.writeString(stage.resolve("sbom.cdx.json"), inventory.sbom(version));
        Files.writeString(stage.resolve("THIRD-PARTY-NOTICES"), inventory.notices());
    }

    /// Maven also lists test modules and excluded libraries, so the shipped jars decide.
    private void addJars(Path lib) throws IOException {
        var byFile = new HashMap<String, ObjectNode>();
        for (JsonNode component : bom.path("components")) {
            String name = component.path("name").asText();
            String suffix = name.equals("server") ? "" : "-" + component.path("version").asText();
            byFile.put(name + suffix + ".jar", (ObjectNode) component);
        }
        try (var jars = Files.list(lib)) {
            for (Path jar : jars.sorted().toList()) {
                ObjectNode component = byFile.get(jar.getFileName().toString());
                if (component == null || component.path("licenses").isEmpty()) {
                    throw new IOException("Maven reports no licence for " + jar.getFileName());
                }
                String hash = Hashing.sha256().hashBytes(Files.readAllBytes(jar)).toString();
                component.putArray("hashes").addObject().put("alg", "SHA-256").put("content", hash);
                components.add(component);
                moveLicenceTexts(component);
                readLegalFiles(jar);
            }
        }
    }

    private void moveLicenceTexts(JsonNode component) {
        for (JsonNode licence : component.findValues("license")) {
            JsonNode text = ((ObjectNode) licence).remove("text");
            if (text != null) {
                byte[] content = Base64.getMimeDecoder().decode(text.path("content").asText());
                addText(licence.path("id").asText(), content);
            }
        }
    }

    private void readLegalFiles(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    addText(jar.getFileName() + ": " + entry, zip.getInputStream(entry).readAllBytes());
                }
            }
        }
    }

    private void addText(String origin, byte[] text) {
        texts.computeIfAbsent(new String(text, UTF_8).strip(), _ -> new TreeSet<>()).add(origin);
    }

    private void addEditor(JsonNode lockFile) {
        lockFile.path("packages").forEachEntry((path, entry) -> {
            String name = path.replaceFirst(".*node_modules/", "");
            // esbuild makes the bundle and is not part of it.
            if (!name.isEmpty() && !name.contains("esbuild")) {
                add("library", "npm", name, entry.path("version").asText(), entry.path("license").asText());
            }
        });
    }

    private void addRuntime() {
        String licence = "GPL-2.0-only WITH Classpath-exception-2.0";
        add("platform", "generic", "openjdk", System.getProperty("java.version"), licence)
                .put("publisher", System.getProperty("java.vendor"));
    }

    private ObjectNode add(String type, String ecosystem, String name, String version, String licence) {
        String purl = "pkg:%s/%s@%s".formatted(ecosystem, name.replace("@", "%40"), version);
        ObjectNode component = components.addObject().put("type", type).put("bom-ref", purl);
        component.put("name", name).put("version", version).put("purl", purl);
        component.putArray("licenses").addObject().put("expression", licence);
        return component;
    }

    private String sbom(String version) {
        bom.set("components", components);
        bom.withObject("/metadata/component").put("version", version);
        var shipped = new HashSet<>(bom.findValuesAsText("bom-ref"));
        ArrayNode graph = bom.withArrayProperty("dependencies");
        graph.removeIf(node -> !shipped.contains(node.path("ref").asText()));
        graph.forEach(node ->
                node.withArrayProperty("dependsOn").removeIf(ref -> !shipped.contains(ref.asText())));
        return bom.toPrettyString() + "\n";
    }

    private String notices() {
        var out = new StringBuilder("Third-party software in Tocsin. See also NOTICE and jre/legal.\n");
        components.valueStream()
                .filter(component -> !component.path("group").asText().equals("io.tocsin"))
                .forEach(component -> out.append(describe(component)));
        String rule = "\n" + "=".repeat(80) + "\n";
        texts.forEach((text, origins) -> out.append(rule + String.join("\n", origins) + rule + text + "\n"));
        return out.toString();
    }

    private static String describe(JsonNode component) {
        var out = new StringBuilder("\n" + component.path("purl").asText() + "\n");
        for (JsonNode choice : component.path("licenses")) {
            JsonNode licence = choice.has("license") ? choice.get("license") : choice;
            out.append("  Licence:");
            licence.forEach(field -> out.append(" " + field.asText()));
            out.append("\n");
        }
        for (JsonNode reference : component.path("externalReferences")) {
            if (reference.path("type").asText().equals("vcs")) {
                out.append("  Source: " + reference.path("url").asText() + "\n");
            }
        }
        return out.toString();
    }
}
