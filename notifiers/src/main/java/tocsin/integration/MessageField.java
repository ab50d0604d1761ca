package tocsin.integration;

/// A templated field that has a default.
///
/// @param name its configuration key
/// @param fallback the template to use if `template` fails
public record MessageField(String name, String template, String fallback) {
  /// A template that invokes the template with this name.
  public static String invoking(String name) {
    return "{{ template \"" + name + "\" . }}";
  }
}
