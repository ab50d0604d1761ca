package tocsin.server.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;

/// The text of a document as it was sent.
///
/// @param templates by name, for an Alertmanager configuration
public record Content(String text, Map<String, String> templates) {
  /// The size limit of one document.
  public static final int MAX_BYTES = 1 << 20;

  public Content {
    templates = Map.copyOf(templates);
  }

  /// A text without templates.
  public static Content of(String text) {
    return new Content(text, Map.of());
  }

  /// The size in UTF-8.
  int bytes() {
    int sum = text.getBytes(UTF_8).length;
    for (Map.Entry<String, String> template : templates.entrySet()) {
      sum += template.getKey().getBytes(UTF_8).length + template.getValue().getBytes(UTF_8).length;
    }
    return sum;
  }

  /// Leaves out the text, which can hold secrets.
  @Override
  public String toString() {
    return bytes() + " bytes";
  }
}
