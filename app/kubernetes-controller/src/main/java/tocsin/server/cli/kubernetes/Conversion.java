package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import tocsin.labels.Scope;
import tocsin.server.cli.command.CommandException;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.kubernetes.ObjectRef;
import tocsin.server.teams.TeamDocument.Kind;

/// Turns objects into documents. Its flags are the Operator's settings for which of them are
/// confined to their namespace.
final class Conversion {
  /// The Operator's matcher always has this label.
  private static final String NAMESPACE = "namespace";

  private static final int MAX_ERRORS = 20;

  /// Spelled as in the Operator.
  enum Strategy {
    OnNamespace,
    OnNamespaceExceptForAlertmanagerNamespace,
    None
  }

  @Option(
      names = "--matcher-strategy",
      paramLabel = "TYPE",
      description =
          "Which AlertmanagerConfig objects get only their namespace's alerts:"
              + " OnNamespace (default), OnNamespaceExceptForAlertmanagerNamespace"
              + " or None.")
  Strategy strategy = Strategy.OnNamespace;

  @Option(
      names = "--own-namespace",
      paramLabel = "NAMESPACE",
      description = "The namespace in which Tocsin runs.")
  String ownNamespace = "";

  @Option(
      names = "--base-object",
      paramLabel = "NAME",
      description = "An AlertmanagerConfig in that namespace that supplies the root route.")
  String baseObject = "";

  @Option(
      names = "--enforced-namespace-label",
      paramLabel = "LABEL",
      description = "Confine each PrometheusRule to the series whose label is its namespace.")
  String enforcedLabel = "";

  @Option(
      names = "--excluded-from-enforcement",
      paramLabel = "NAMESPACE[/NAME]",
      description = "PrometheusRule objects that are not confined. May be repeated.")
  List<String> excluded = new ArrayList<>();

  void checkFlags() {
    if (ownNamespace.isEmpty()
        && (!baseObject.isEmpty()
            || strategy == Strategy.OnNamespaceExceptForAlertmanagerNamespace)) {
      throw new CommandException(
          "--own-namespace is required with --base-object, and with that strategy");
    }
    try {
      Scope.checkLabel(ruleLabel());
    } catch (IllegalArgumentException e) {
      throw new CommandException("--enforced-namespace-label: " + e.getMessage());
    }
  }

  private String ruleLabel() {
    return enforcedLabel.isEmpty() ? NAMESPACE : enforcedLabel;
  }

  /// An invalid object gives a document with an error.
  ///
  /// @throws IOException if a Secret or ConfigMap is unavailable for now
  ObjectDocument convert(ObjectKind kind, JsonNode object, References references)
      throws IOException {
    try {
      return kind == ObjectKind.RULES ? rules(object) : routes(object, references);
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  private ObjectDocument rules(JsonNode object) {
    ObjectRef ref = ObjectKind.RULES.ref(object);
    return Nesting.isExcessive(object)
        ? invalid(ObjectKind.RULES, ref, Nesting.ERROR)
        : rules(ref, RuleObjects.text(object), "");
  }

  /// The document of an object that cannot be used.
  ObjectDocument invalid(ObjectKind kind, ObjectRef ref, String error) {
    return kind == ObjectKind.RULES
        ? rules(ref, "", ref.id() + ": " + error)
        : invalid(ref, List.of(error));
  }

  private ObjectDocument rules(ObjectRef ref, String text, String error) {
    boolean confined =
        !enforcedLabel.isEmpty()
            && !excluded.contains(ref.namespace())
            && !excluded.contains(ref.namespace() + "/" + ref.name());

    return new ObjectDocument(
        ref, Kind.RULE_FILE, ruleLabel(), confined, text, error, Map.of(), Map.of());
  }

  private ObjectDocument routes(JsonNode object, References references) {
    ObjectRef ref = ObjectKind.ROUTES.ref(object);
    if (Nesting.isExcessive(object)) {
      return invalid(ref, List.of(Nesting.ERROR));
    }
    var errors = new LinkedHashSet<String>();
    var receivers = new ReceiverConversion(new ReferencedValues(references, ref.namespace()));
    var yaml =
        new GeneratedYaml(
            new RoutingConversion(receivers, ref.apiVersion().endsWith("/v1beta1"))
                .convert(new Field(object.path("spec"), "spec", errors)));
    return errors.isEmpty()
        ? routes(ref, yaml.text(), "", yaml.fields(), yaml.secrets())
        : invalid(ref, List.copyOf(errors));
  }

  private ObjectDocument invalid(ObjectRef ref, List<String> errors) {
    String lines =
        errors.stream()
            .limit(MAX_ERRORS)
            .map(error -> ref.id() + ": " + error)
            .collect(Collectors.joining("\n"));
    return routes(ref, "", lines, Map.of(), Map.of());
  }

  private ObjectDocument routes(
      ObjectRef ref,
      String text,
      String error,
      Map<String, String> fields,
      Map<String, String> secrets) {
    boolean own = ref.namespace().equals(ownNamespace);
    boolean base = own && ref.name().equals(baseObject);
    boolean confined =
        switch (strategy) {
          case OnNamespace -> !base;
          case OnNamespaceExceptForAlertmanagerNamespace -> !own;
          case None -> false;
        };
    Kind kind = base ? Kind.ALERTMANAGER : Kind.ROUTES;
    return new ObjectDocument(ref, kind, NAMESPACE, confined, text, error, fields, secrets);
  }

  /// Stands for the base object if that does not exist; empty if none is configured.
  Optional<ObjectDocument> missingBase() {
    if (baseObject.isEmpty()) {
      return Optional.empty();
    }
    var ref = new ObjectRef("", ObjectKind.ROUTES.title(), ownNamespace, baseObject, "", 0);
    return Optional.of(invalid(ref, List.of("the base object does not exist")));
  }
}
