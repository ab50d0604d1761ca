package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.kubernetes.ObjectRef;

/// One attempt to read the selected objects of a kind. Where the API fails, the previous documents
/// stay. A namespace that the sidecar may not read holds up no other.
final class Listing {
  private final KubernetesApi api;
  private final Selection selection;
  private final Conversion conversion;
  private final Map<String, ObjectDocument> previous = new HashMap<>();
  private final Optional<LastValidObjects> kept;
  private final boolean neverListed;
  private final boolean rereadsSecrets;
  private final Map<String, ObjectDocument> documents = new TreeMap<>();
  private final Map<String, ObjectDocument> lastValid = new TreeMap<>();
  private final List<String> errors = new ArrayList<>();
  private final NamespaceShares shares = new NamespaceShares(Runtime.getRuntime().maxMemory() / 8);
  private boolean unavailable;

  /// Which objects to read.
  ///
  /// @param selector empty for none
  /// @param namespaces empty for all
  /// @param namespaceSelector narrows them
  record Selection(
      ObjectKind kind,
      Optional<String> selector,
      List<String> namespaces,
      String namespaceSelector) {
    /// The namespace of each request, where the empty one stands for all.
    List<String> requests() {
      if (selector.isEmpty()) {
        return List.of();
      }
      return namespaces.isEmpty() ? List.of("") : namespaces;
    }
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  /// Prepares an attempt.
  ///
  /// @param rereadsSecrets whether unchanged objects are converted again
  Listing(
      KubernetesApi api,
      Selection selection,
      Conversion conversion,
      Optional<LastValidObjects> kept,
      Snapshot last,
      boolean rereadsSecrets) {
    this.api = api;
    this.selection = selection;
    this.conversion = conversion;
    this.kept = kept;
    this.neverListed = last.incomplete();
    this.rereadsSecrets = rereadsSecrets;
    last.documents().forEach(document -> previous.put(document.object().id(), document));
    last.lastValid().forEach(document -> lastValid.put(document.object().id(), document));
  }

  Snapshot run(long intervalSeconds) {
    attempt("namespaces", _ -> true, this::listSelected);
    if (selection.kind() == ObjectKind.ROUTES) {
      conversion
          .missingBase()
          .ifPresent(missing ->
              attempt(
                  "the base object",
                  ref -> ref.id().equals(missing.object().id()),
                  () -> findBase(missing)));
    }
    lastValid.keySet().retainAll(documents.keySet());
    lastValid.values().removeIf(document -> !document.error().isEmpty());
    return new Snapshot(
        List.copyOf(documents.values()),
        List.copyOf(lastValid.values()),
        errors,
        neverListed && unavailable,
        intervalSeconds);
  }

  private void listSelected() throws IOException {
    Predicate<String> selected =
        selection.namespaceSelector().isEmpty()
            ? _ -> true
            : Set.copyOf(api.namespaces(selection.namespaceSelector()))::contains;
    for (String namespace : selection.requests()) {
      if (namespace.isEmpty() || selected.test(namespace)) {
        attempt(
            selection.kind().title() + " objects" + (namespace.isEmpty() ? "" : " in " + namespace),
            ref -> namespace.isEmpty() || ref.namespace().equals(namespace),
            () -> list(namespace, selected));
      }
    }
  }

  private void list(String namespace, Predicate<String> selected) throws IOException {
    api.list(
        selection.kind(),
        namespace,
        selection.selector().orElseThrow(),
        object -> {
          if (selected.test(selection.kind().ref(object).namespace())) {
            add(object);
          }
        });
  }

  private void findBase(ObjectDocument missing) throws IOException {
    ObjectRef base = missing.object();
    Optional<JsonNode> object = api.find(selection.kind(), base.namespace(), base.name());
    if (object.isPresent()) {
      add(object.get());
    } else {
      documents.put(base.id(), missing);
    }
  }

  private void add(JsonNode object) throws IOException {
    ObjectRef ref = selection.kind().ref(object);
    if (ref.namespace().isEmpty()) {
      throw new IOException("the response has an object without a namespace");
    }
    if (ListPage.isOmitted(object)) {
      refuse(ref);
      return;
    }
    boolean isFirst = !documents.containsKey(ref.id());
    read(ref, object);
    if (isFirst) {
      ObjectDocument known = previous.get(ref.id());
      shares.add(
          Objects.requireNonNull(documents.get(ref.id())),
          known == null || !known.error().isEmpty());
    }
    for (var excess = shares.takeExcess(); excess.isPresent(); excess = shares.takeExcess()) {
      refuse(excess.get());
    }
  }

  /// The server goes on with the last valid version that it has.
  private void refuse(ObjectRef ref) {
    documents.put(
        ref.id(),
        conversion.invalid(
            selection.kind(),
            ref,
            "the objects of this namespace do not fit into the sidecar's memory; remove"
                + " some, or raise its limit"));
    lastValid.remove(ref.id());
    kept.ifPresent(objects -> objects.refused(ref));
  }

  private void read(ObjectRef ref, JsonNode object) throws IOException {
    ObjectDocument known = previous.get(ref.id());
    kept.ifPresent(objects -> objects.listed(ref, object));
    if (!rereadsSecrets && known != null && known.object().equals(ref) && known.error().isEmpty()) {
      documents.put(ref.id(), known);
      return;
    }
    ObjectDocument document = convert(object);
    JsonNode earlier = kept.flatMap(objects -> objects.before(ref)).orElse(null);
    if (earlier == null) {
      lastValid.remove(ref.id());
    } else {
      lastValid.put(ref.id(), convert(earlier));
    }
    documents.put(ref.id(), known != null && known.equals(document) ? known : document);
  }

  private ObjectDocument convert(JsonNode object) throws IOException {
    return conversion.convert(selection.kind(), object, this::reference);
  }

  private Optional<JsonNode> reference(String kind, String namespace, String name)
      throws IOException {
    return api.get(
        "/api/v1/namespaces/%s/%ss/%s"
            .formatted(KubernetesApi.encode(namespace), kind.toLowerCase(Locale.ROOT), name));
  }

  /// After one outage the other steps are skipped, because each could take a whole timeout.
  private void attempt(String what, Predicate<ObjectRef> covered, Step step) {
    if (!unavailable) {
      try {
        step.run();
        return;
      } catch (IOException e) {
        unavailable = !(e instanceof KubernetesApi.RefusedException);
        errors.add("cannot read " + what + ": " + e.getMessage());
      }
    }
    previous.values().stream()
        .filter(document -> covered.test(document.object()))
        .forEach(document -> documents.putIfAbsent(document.object().id(), document));
  }
}
