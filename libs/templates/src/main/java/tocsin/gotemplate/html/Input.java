package tocsin.gotemplate.html;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Text that is consumed from left to right with regular expressions.
final class Input {
  private final String text;
  private int offset;

  Input(String text) {
    this.text = text;
  }

  boolean hasMore() {
    return offset < text.length();
  }

  int offset() {
    return offset;
  }

  String from(int start) {
    return text.substring(start);
  }

  String since(int start) {
    return text.substring(start, offset);
  }

  boolean at(Pattern pattern) {
    return pattern.matcher(text).region(offset, text.length()).lookingAt();
  }

  boolean skip(String literal) {
    boolean found = text.startsWith(literal, offset);
    offset += found ? literal.length() : 0;
    return found;
  }

  /// Consumes a match at the current offset. Returns an empty string if there is none.
  String take(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(offset, text.length());
    return advance(matcher.lookingAt() ? matcher.end() : offset);
  }

  /// Consumes the text before the next match, or all of it if there is none.
  String until(Pattern pattern) {
    Matcher matcher = pattern.matcher(text);
    return advance(matcher.find(offset) ? matcher.start() : text.length());
  }

  private String advance(int end) {
    int start = offset;
    offset = end;
    return since(start);
  }
}
