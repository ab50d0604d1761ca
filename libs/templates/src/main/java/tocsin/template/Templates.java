package tocsin.template;

import java.util.Optional;

/// Expands the templated fields of integrations. Does not block; may be used from many threads.
public interface Templates {
  /// The field's text. An empty template stays empty.
  String expandText(String template, TemplateData data) throws TemplateException;

  /// Validates a template without data.
  default void check(String template) throws TemplateException {}

  /// The name of an undefined template that this one calls.
  default Optional<String> missing(String template) throws TemplateException {
    return Optional.empty();
  }

  /// Renders HTML, escaping data according to its context.
  String expandHtml(String template, TemplateData data) throws TemplateException;
}
