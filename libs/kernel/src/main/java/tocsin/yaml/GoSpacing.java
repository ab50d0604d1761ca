package tocsin.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/// Repairs white space that Go's YAML accepts and SnakeYAML does not. Only a line that the parser
/// has rejected is changed, so the text of block scalars is safe.
final class GoSpacing {
  /// A tab after the indentation of a line that continues a plain scalar, and so has no key or
  /// dash.
  private static final Pattern TAB_IN_CONTINUATION =
      Pattern.compile("^( +)\t\\s*+(?!- )(?!.*:(\\s|$))");

  private static final Pattern COMMENT_AFTER_BLOCK_HEADER =
      Pattern.compile("(\\s[|>][-+1-9]{0,2})(?=#)");
  private static final Pattern ALIAS_AS_KEY = Pattern.compile("^([ -]*\\*[\\w-]+)(?=:(\\s|$))");

  private GoSpacing() {}

  /// The text with the rejected line repaired, if that is possible.
  static Optional<String> repair(String text, MarkedYamlEngineException error) {
    return Stream.of(error.getProblemMark(), error.getContextMark())
        .flatMap(Optional::stream)
        .flatMap(mark -> repair(text, mark.getLine()).stream())
        .findFirst();
  }

  private static Optional<String> repair(String text, int line) {
    String[] lines = text.split("\r\n?|\n", -1);
    for (Pattern fault : List.of(TAB_IN_CONTINUATION, COMMENT_AFTER_BLOCK_HEADER, ALIAS_AS_KEY)) {
      if (line < lines.length && fault.matcher(lines[line]).find()) {
        lines[line] = fault.matcher(lines[line]).replaceFirst("$1 ");
        return Optional.of(String.join("\n", lines));
      }
    }
    return Optional.empty();
  }
}
