package tocsin.integration;

/// The syntax of a message body.
@FunctionalInterface
public interface Markup {
  /// Text that needs no escaping.
  Markup PLAIN = text -> text;

  /// Chat text, in which `@name` or `<!channel>` would notify people. A zero-width space prevents
  /// that.
  Markup CHAT = Mentions::disarm;

  /// Escapes plain text so that it is displayed literally.
  String escape(String text);

  /// Shortens marked-up text.
  default String cut(String text, TextLimit limit) {
    return limit.cut(text);
  }
}
