package tocsin.template;

import java.io.Serial;
import java.util.Optional;
import tocsin.gotemplate.TemplateException.MissingField;

/// A template that cannot be read or executed. The message names the template, line and column; it
/// is fit for logs, though it may quote the template.
public final class TemplateException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates an exception with a Go-compatible message.
  public TemplateException(String message) {
    super(message, null, false, false);
  }

  TemplateException(tocsin.gotemplate.TemplateException cause) {
    super(cause.getMessage(), cause, false, false);
  }

  /// Present if a Go template has failed on a field that does not exist.
  public Optional<MissingField> missingField() {
    return getCause() instanceof tocsin.gotemplate.TemplateException cause
        ? cause.missingField()
        : Optional.empty();
  }

  /// The message.
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
