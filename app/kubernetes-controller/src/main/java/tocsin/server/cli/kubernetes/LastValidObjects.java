package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import tocsin.server.cli.output.Json;
import tocsin.server.kubernetes.ObjectRef;

/// Keeps the last version of each `AlertmanagerConfig` that the server accepted, beyond the life of
/// the pod. An object has only references to Secrets, so it may be on a disk.
final class LastValidObjects {
  private static final String SUFFIX = ".object.json";

  private final Path folder;
  private final PrintStream log;

  /// The newest version of each object, until it has been kept.
  private final Map<String, Candidate> candidates = new HashMap<>();

  private final Map<String, ObjectRef> kept = new HashMap<>();

  private record Candidate(ObjectRef ref, String json) {}

  LastValidObjects(Path folder, PrintStream log) {
    this.folder = folder;
    this.log = log;
  }

  void listed(ObjectRef ref, JsonNode object) {
    if (!ref.equals(kept.get(ref.id()))) {
      ObjectNode copy = Json.MAPPER.createObjectNode().put("apiVersion", ref.apiVersion());
      copy.putObject("metadata")
          .put("namespace", ref.namespace())
          .put("name", ref.name())
          .put("uid", ref.uid())
          .put("generation", ref.generation());
      candidates.put(ref.id(), new Candidate(ref, copy.set("spec", object.get("spec")).toString()));
    }
  }

  void refused(ObjectRef ref) {
    candidates.remove(ref.id());
  }

  /// Writes those of the listed versions that the server has accepted.
  void keep(List<ObjectRef> accepted) throws IOException {
    for (ObjectRef ref : accepted) {
      Candidate object = candidates.get(ref.id());
      if (object != null && object.ref().equals(ref)) {
        Path draft = Files.createDirectories(folder).resolve(".draft");
        Files.writeString(
            draft,
            object.json(),
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.SYNC);
        Files.move(draft, file(ref), StandardCopyOption.ATOMIC_MOVE);
        candidates.remove(ref.id());
        kept.put(ref.id(), ref);
      }
    }
  }

  /// The kept version, if it is an earlier one of the same object.
  Optional<JsonNode> before(ObjectRef ref) {
    if (ref.equals(kept.get(ref.id())) || !Files.exists(file(ref))) {
      return Optional.empty();
    }
    try {
      JsonNode object = Json.MAPPER.readTree(Files.readString(file(ref)));
      ObjectRef old = ObjectKind.ROUTES.ref(object);
      return old.uid().equals(ref.uid()) && old.generation() < ref.generation()
          ? Optional.of(object)
          : Optional.empty();
    } catch (IOException e) {
      log.println("The last valid version of " + ref.id() + " cannot be read: " + e);
      return Optional.empty();
    }
  }

  /// Forgets all other objects.
  void retain(List<ObjectRef> present) throws IOException {
    Set<String> ids = present.stream().map(ObjectRef::id).collect(Collectors.toSet());
    candidates.keySet().retainAll(ids);
    kept.keySet().retainAll(ids);
    if (Files.isDirectory(folder)) {
      Set<Path> wanted = present.stream().map(this::file).collect(Collectors.toSet());
      try (var files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
        for (Path file : files) {
          if (!wanted.contains(file)) {
            Files.delete(file);
          }
        }
      }
    }
  }

  private Path file(ObjectRef ref) {
    return folder.resolve(
        UUID.nameUUIDFromBytes(ref.id().getBytes(StandardCharsets.UTF_8)) + SUFFIX);
  }
}
