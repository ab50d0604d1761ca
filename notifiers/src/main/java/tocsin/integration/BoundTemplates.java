package tocsin.integration;

/// Renders templates with the data of one notification.
public interface BoundTemplates {
  /// Renders plain text. An empty template gives an empty string.
  String text(String template) throws WordingException;

  /// Renders HTML with contextual escaping.
  String html(String template) throws WordingException;

  /// The same data with only the built-in templates, which template files cannot redefine.
  default BoundTemplates builtIn() {
    return this;
  }
}
