package tocsin.jepsen.release.surface;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The Helm values that reach the rendered manifests, and their defaults.
///
/// @param scratch the file for the values of a rendering
record ChartSurface(Path chart, Path scratch) {
  private static final Pattern MARKER = Pattern.compile("77\\d{3}");
  private static final String VALUES = "values.yaml";

  /// Its only effect is to refuse other values.
  private static final String STRICT = "strictValues";

  /// Renders each document of `marked`. A value has an effect if its marker is in the manifests,
  /// or, if it has no marker, if they differ or are refused without the value.
  Listing observe(Path marked) throws IOException {
    var listing = new Listing();
    for (ObjectNode values : Yaml.documents(marked)) {
      if (values.has(STRICT)) {
        if (differ(render(values.deepCopy().without(STRICT)), values)) {
          listing.add(VALUES, STRICT);
        }
        continue;
      }
      String manifests = render(values);
      for (var value : values.properties()) {
        String name = value.getKey();
        var marker = MARKER.matcher(value.getValue().toString());
        if (marker.find()
            ? manifests.contains(marker.group())
            : differ(manifests, values.deepCopy().without(name))) {
          listing.add(VALUES, name);
        }
      }
    }
    JsonNode defaults = defaults();
    for (String name : listing.entries(VALUES)) {
      listing.add(VALUES + " defaults", name + " = " + sorted(defaults.at(pointer(name))));
    }
    return listing;
  }

  private boolean differ(String manifests, ObjectNode otherValues) throws IOException {
    try {
      return !manifests.equals(render(otherValues));
    } catch (IllegalStateException e) {
      // Helm reports a template's call of `fail` in this way.
      if (String.valueOf(e.getMessage()).contains("execution error at")) {
        return true;
      }
      throw e;
    }
  }

  /// The values of the chart that the listing lacks.
  List<String> unlisted(Listing listing) throws IOException {
    var names = new ArrayList<String>();
    for (var value : defaults().properties()) {
      unlisted(listing, value.getKey(), value.getValue(), names);
    }
    return names;
  }

  private static void unlisted(Listing listing, String name, JsonNode value, List<String> names) {
    if (!listing.entries(VALUES).contains(name)) {
      if (value.properties().isEmpty()) {
        names.add(name);
      }
      value
          .properties()
          .forEach(each -> unlisted(listing, name + "." + each.getKey(), each.getValue(), names));
    }
  }

  private JsonNode defaults() throws IOException {
    return Yaml.documents(chart.resolve(VALUES)).getFirst();
  }

  private String render(ObjectNode flat) throws IOException {
    ObjectNode nested = flat.objectNode();
    for (var value : flat.properties()) {
      JsonPointer at = pointer(value.getKey());
      nested.withObject(at.head()).set(at.last().getMatchingProperty(), value.getValue());
    }
    Files.writeString(scratch, nested.toString());
    return new Helm(chart).template().withName("x").withValuesFile(scratch).call();
  }

  private static JsonPointer pointer(String name) {
    return JsonPointer.compile("/" + name.replace('.', '/'));
  }

  private static String sorted(JsonNode value) throws IOException {
    return JsonMapper.builder()
        .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
        .build()
        .writeValueAsString(value);
  }
}
