package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import tocsin.server.kubernetes.ObjectRef;

/// The Prometheus Operator's resources that Tocsin reads.
enum ObjectKind {
  RULES("PrometheusRule", "v1"),
  ROUTES("AlertmanagerConfig", "v1alpha1", "v1beta1");

  static final String GROUP = "monitoring.coreos.com/";

  private final String title;

  /// The first is the stored one, which every API server with the CRD serves.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> versions;

  ObjectKind(String title, String... versions) {
    this.title = title;
    this.versions = List.of(versions);
  }

  String title() {
    return title;
  }

  List<String> versions() {
    return versions;
  }

  /// The path of the objects in a namespace, or of all if that is empty.
  String path(String namespace) {
    return "/apis/"
        + GROUP
        + versions.getFirst()
        + (namespace.isEmpty() ? "" : "/namespaces/" + KubernetesApi.encode(namespace))
        + "/"
        + title.toLowerCase(Locale.ROOT)
        + "s";
  }

  String missing() {
    return "the " + title + " CRD is not installed";
  }

  ObjectRef ref(JsonNode object) {
    return new ObjectRef(
        object.path("apiVersion").asText(GROUP + versions.getFirst()),
        title,
        object.at("/metadata/namespace").asText(),
        object.at("/metadata/name").asText(),
        object.at("/metadata/uid").asText(),
        object.at("/metadata/generation").asLong());
  }
}
