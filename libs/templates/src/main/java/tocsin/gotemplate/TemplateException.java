package tocsin.gotemplate;

import java.io.Serial;
import java.util.Optional;

/// A template that cannot be parsed or executed. The message is the one that Go gives, with the
/// template's name, line and column; it may quote the template but no data.
public final class TemplateException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  private final transient Optional<MissingField> missingField;

  /// A field that a template reads, and that the value's Go type lacks.
  public record MissingField(String name, String type) {}

  /// Creates an exception with a Go-compatible message.
  public TemplateException(String message) {
    this(message, Optional.empty());
  }

  TemplateException(String message, Optional<MissingField> missingField) {
    super(message, null, false, false);
    this.missingField = missingField;
  }

  /// Present if that is the cause.
  public Optional<MissingField> missingField() {
    return missingField;
  }

  /// The message.
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
