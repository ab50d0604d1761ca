package tocsin.config;

import static tocsin.labels.Quoting.quote;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Scalar;

/// A file with a secret, which is first read when it is needed. It may appear after a load, so its
/// absence is never an error.
///
/// @param field the value that names the file
/// @param config the configuration, beside which a relative name is looked up
public record SecretFile(Scalar field, Path config) {
  private static final Pattern SECRET_KEY =
      Pattern.compile("(.*_)?(password|secret|token|credentials|(api|routing|service|user)_key)");
  private static final Pattern USUAL_PATH =
      Pattern.compile("/(etc|run|var|mnt|opt|vault|secrets?)/[\\w./-]+");

  /// Examples have these, and so has a configuration that was copied from a status page.
  private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z _-]+>");

  /// A URL or a token, which a user has put where the name of its file belongs.
  private static final Pattern SECRET_ITSELF =
      Pattern.compile("(?s).*://.*|(?=(\\D*+\\d){4})[^/.]{16,}");

  /// Whether the file can be used.
  public enum State {
    READABLE,
    MISSING,
    /// No file has the name, which looks like the secret itself and must not be shown.
    NOT_A_NAME,
    DENIED,
    DIRECTORY,
    EMPTY
  }

  /// The secret files that a parsed configuration names. A path or a placeholder in a field that
  /// expects the secret itself gets a warning.
  public static List<SecretFile> in(Path config, YamlNode document, Problems problems) {
    var files = new ArrayList<SecretFile>();
    FileUses.visit(
        "",
        document,
        (key, value) -> {
          boolean namesFile =
              key.endsWith("_file")
                  || (key.equals("files") && value.path().contains("http_headers"));
          if (namesFile && !value.isNull() && !value.text().isEmpty()) {
            files.add(new SecretFile(value, config));
          } else if (SECRET_KEY.matcher(key).matches()
              && USUAL_PATH.matcher(value.text()).matches()) {
            problems.advise(
                value,
                new Diagnostic(
                    "the value looks like a path, but is sent as the secret itself",
                    "name a file in the key that ends in _file"));
          } else if (SECRET_KEY.matcher(key).matches()
              && PLACEHOLDER.matcher(value.text()).matches()) {
            problems.advise(
                value,
                new Diagnostic(
                    "the value is a placeholder in angle brackets, so every request with it will be"
                        + " refused",
                    "write the secret itself"));
          }
        });
    return files;
  }

  /// Looks at the file now.
  public State state() {
    State found = lookUp();
    return found == State.MISSING && SECRET_ITSELF.matcher(field.text()).matches()
        ? State.NOT_A_NAME
        : found;
  }

  /// Some fields resolve a relative name against the working directory.
  private State lookUp() {
    try {
      State beside = stateOf(config.toAbsolutePath().resolveSibling(field.text()));
      State here = stateOf(Path.of(field.text()));
      return beside == State.MISSING || here == State.READABLE ? here : beside;
    } catch (InvalidPathException _) {
      return State.MISSING;
    }
  }

  private static State stateOf(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      if (attributes.isDirectory()) {
        return State.DIRECTORY;
      }
      if (!Files.isReadable(file)) {
        return State.DENIED;
      }
      return attributes.isRegularFile() && attributes.size() == 0 ? State.EMPTY : State.READABLE;
    } catch (AccessDeniedException _) {
      return State.DENIED;
    } catch (IOException _) {
      return State.MISSING;
    }
  }

  /// What is wrong with the file in a state, with its place, the consequence and the correction.
  public Optional<Problem> problem(State state) {
    String file = "the secret file " + quote(field.text());
    return switch (state) {
      case READABLE -> Optional.empty();
      case MISSING -> failing(file + " does not exist", "create or mount it");
      case NOT_A_NAME ->
          failing(
              "no file has this name, which looks like the secret itself",
              "remove _file from the key");
      case DENIED ->
          failing(
              "this user may not read " + file,
              "change its group or mode, and those of its directories");
      case DIRECTORY -> failing(file + " is a directory", "name the file in it");
      case EMPTY -> failing(file + " is empty", "write the secret into it");
    };
  }

  /// The same for its state now.
  public Optional<Problem> problem() {
    return problem(state());
  }

  private Optional<Problem> failing(String cause, String correction) {
    String message = cause + ", so every request that needs it will fail";
    return Optional.of(Problem.at(field, new Diagnostic(message, correction)));
  }
}
