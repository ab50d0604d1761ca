package tocsin.server.kubernetes;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.labels.Scope;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems.Problem;

/// A Kubernetes object, converted to one of the server's formats.
///
/// @param label the label whose value is the object's namespace
/// @param confined whether it reads and routes only what has that label
/// @param error why it could not be converted; empty if it could
/// @param fields for paths in the text, the fields of the object that they came from
/// @param secrets for paths in the text, the values that came from Secrets
public record ObjectDocument(
    ObjectRef object,
    TeamDocument.Kind kind,
    String label,
    boolean confined,
    String text,
    String error,
    Map<String, String> fields,
    Map<String, String> secrets) {
  /// The format in which the directory stores each line of `error`.
  private static final Pattern STORED_ERROR =
      Pattern.compile("(?s)(?<object>\\S+): (?:(?<field>spec[^:\\s]*): )?(?<message>.*)");

  /// Copies the maps.
  ///
  /// @throws IllegalArgumentException if the label and the namespace are not a valid scope
  public ObjectDocument {
    var _ = Scope.of(label, object.namespace());
    fields = Map.copyOf(fields);
    secrets = Map.copyOf(secrets);
  }

  ObjectDocument withText(String other) {
    return new ObjectDocument(object, kind, label, confined, other, "", fields, secrets);
  }

  /// The document that the server validates.
  ///
  /// @param directory the folder in the `file` of rule groups
  public TeamDocument in(Path directory) {
    String path = object.namespace() + "/" + object.name();
    return new TeamDocument(
        object.id(),
        kind == TeamDocument.Kind.ALERTMANAGER ? TeamDocument.Kind.ROOT_ROUTES : kind,
        kind == TeamDocument.Kind.RULE_FILE
            ? directory.resolve(ObjectRef.ruleFileName(path)).toString()
            : path + "/",
        kind == TeamDocument.Kind.ALERTMANAGER
            ? Optional.empty()
            : Optional.of(Scope.of(label, object.namespace())),
        confined,
        text,
        Map.of(),
        error);
  }

  /// Rewrites errors in the text, which the author has never seen, as errors in the object. The
  /// result contains no secret, and nothing that a terminal would act on.
  public List<Problem> describe(List<Problem> inText) {
    if (!error.isEmpty()) {
      return error.lines().map(this::stored).toList();
    }
    var redaction = new Redaction(secrets.values().stream().map(Secret::of).toList());
    return inText.stream().map(each -> each.rewritten(redaction::of)).map(this::describe).toList();
  }

  private Problem stored(String line) {
    Matcher parts = STORED_ERROR.matcher(line);
    return parts.matches() && parts.group("object").equals(object.id())
        ? new Problem(
            object.id(),
            0,
            Objects.requireNonNullElse(parts.group("field"), ""),
            parts.group("message"))
        : Problem.of(line);
  }

  private Problem describe(Problem inText) {
    String path = inText.field();
    // A parser can quote any part of the value, also a short one.
    Diagnostic shown =
        secrets.containsKey(path)
            ? Diagnostic.of(
                "the value in the Secret is not valid: "
                    + inText.message().replaceFirst("(?s)[\"'`].*", "<secret>"))
            : inText.diagnostic();
    return new Problem(
        inText.file().isEmpty() ? "" : object.id(),
        0,
        path.isEmpty() ? "" : printable(field(path)),
        shown.rewritten(ObjectDocument::printable));
  }

  private static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }

  /// Translates the longest known start of a path.
  private String field(String path) {
    for (int end = path.length();
        end > 0;
        end = Math.max(path.lastIndexOf('.', end - 1), path.lastIndexOf('[', end - 1))) {
      String known = fields.get(path.substring(0, end));
      if (known != null) {
        return known + path.substring(end);
      }
    }
    return "spec." + path;
  }

  /// Leaves out the text and the secrets.
  @Override
  public String toString() {
    return object.id();
  }
}
