package tocsin.integration;

import java.util.regex.Pattern;

/// Makes the mentions of chat systems inert, without changing how the text looks.
final class Mentions {
  /// What starts `<!channel>`, `<@U123>`, `@here` or `@name`. Email addresses and paths such as
  /// `/@name` in a link are no mentions, and must stay usable.
  private static final Pattern START =
      Pattern.compile(
          "<(?=[!@#])|(?<![\\p{L}\\p{N}/])@(?=[\\p{L}\\p{N}_&])"
              + "|@(?=(?i:all|channel|everyone|here)(?![\\p{L}\\p{N}]|\\.\\p{L}))");

  private Mentions() {}

  static String disarm(String text) {
    return START.matcher(text).replaceAll("$0\u200b");
  }
}
