package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.labels.Quoting;

/// Resolves the references of one object, always in its own namespace. Its limits keep one object
/// from exhausting the sidecar that all teams share.
final class ReferencedValues {
  private static final int MAX_OBJECTS = 100;
  private static final int MAX_CHARACTERS = 1 << 20;
  private static final String SECRET = "Secret";

  /// Also keeps a name from changing the path of the request.
  static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

  /// Valid wherever a reference can be, except in TLS settings.
  private static final String MADE_UP = "https://not-read.invalid/";

  private final References references;
  private final String namespace;
  private final Map<String, Optional<JsonNode>> objects = new HashMap<>();
  private long characters;

  ReferencedValues(References references, String namespace) {
    this.references = references;
    this.namespace = namespace;
  }

  boolean areMadeUp() {
    return references.equals(References.NOT_READ);
  }

  /// The value of a `{name, key}`.
  ///
  /// @throws UncheckedIOException if the API is unavailable, which is not the object's fault
  Converted.Scalar secret(Field reference) {
    return value(SECRET, reference);
  }

  /// The value of a `{secret: …}` or a `{configMap: …}`; empty for `{}`.
  Optional<Converted> secretOrMap(Field choice) {
    Map<String, Field> set = choice.known("secret", "configMap");
    if (set.size() > 1) {
      choice.error("set only one of secret and configMap");
    }
    return set.entrySet().stream()
        .findFirst()
        .map(one -> value(one.getKey().equals("secret") ? SECRET : "ConfigMap", one.getValue()));
  }

  private Converted.Scalar value(String kind, Field reference) {
    String text = "";
    if (reference.value().isObject()) {
      var _ = reference.known("name", "key", "optional");
      text = read(kind, reference);
    } else {
      reference.error("expected the name and key of a " + kind);
    }
    characters += text.length();
    if (characters > MAX_CHARACTERS) {
      reference.error("the referenced values of one object are limited to 1 MiB in all");
      text = "";
    }
    return new Converted.Scalar(reference, text, true, kind.equals(SECRET) && !areMadeUp());
  }

  private String read(String kind, Field reference) {
    String name = reference.get("name").requiredText();
    String key = reference.get("key").requiredText();
    if (name.isEmpty() || key.isEmpty()) {
      return "";
    }
    String shown = "the " + kind + " " + Quoting.quote(name);
    if (!NAME.matcher(name).matches()) {
      reference.error(shown + " has an invalid name");
      return "";
    }
    if (areMadeUp()) {
      return MADE_UP;
    }
    if (objects.size() >= MAX_OBJECTS && !objects.containsKey(shown)) {
      reference.error("one object can refer to at most " + MAX_OBJECTS + " others");
      return "";
    }
    try {
      if (!objects.containsKey(shown)) {
        objects.put(shown, references.find(kind, namespace, name));
      }
    } catch (KubernetesApi.RefusedException e) {
      reference.error(shown + " cannot be read: " + e.getMessage());
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    JsonNode object = objects.getOrDefault(shown, Optional.empty()).orElse(null);
    if (object == null) {
      reference.error(shown + " was not found in the namespace " + namespace);
      return "";
    }
    JsonNode plain = object.path(kind.equals(SECRET) ? "stringData" : "data").path(key);
    JsonNode encoded = object.path(kind.equals(SECRET) ? "data" : "binaryData").path(key);
    if (plain.isMissingNode() && encoded.isMissingNode()) {
      reference.error(shown + " has no key " + Quoting.quote(key));
      return "";
    }
    try {
      return plain.isMissingNode()
          ? new String(
              Base64.getDecoder().decode(encoded.asText("").replaceAll("\\s", "")),
              StandardCharsets.UTF_8)
          : plain.asText("");
    } catch (IllegalArgumentException _) {
      reference.error("the key " + Quoting.quote(key) + " of " + shown + " is not base64");
      return "";
    }
  }
}
