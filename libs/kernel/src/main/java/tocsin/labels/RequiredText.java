package tocsin.labels;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Finds text that every match of a valid regular expression contains, ignoring case. For
/// `(web|db)-17:.*` that is one of `web` and `db`, and also `-17:`. Rare syntax yields nothing.
final class RequiredText {
  private static final int MAX_DEPTH = 20;

  private final String regex;
  private int at;
  private boolean understood = true;
  private boolean hasFlags;

  private RequiredText(String regex) {
    this.regex = regex;
  }

  /// Each list has non-empty texts, of which a match contains at least one.
  static List<List<String>> of(String regex) {
    var reader = new RequiredText(regex);
    List<List<String>> found = reader.alternatives(0);
    return reader.understood && reader.at == regex.length() ? found : List.of();
  }

  static int shortest(List<String> texts) {
    return texts.stream().mapToInt(String::length).min().orElse(0);
  }

  private List<List<String>> alternatives(int depth) {
    var branches = new ArrayList<List<List<String>>>();
    do {
      branches.add(sequence(depth));
    } while (skip("|"));
    if (branches.size() == 1) {
      return branches.getFirst();
    }
    if (branches.stream().anyMatch(List::isEmpty)) {
      return List.of();
    }
    // The longest text of each branch may be a domain that all hosts share.
    return List.of(
        branches.stream().flatMap(each -> longest(each).stream()).toList(),
        branches.stream().flatMap(each -> each.getFirst().stream()).toList());
  }

  private static List<String> longest(List<List<String>> required) {
    return required.stream().max(Comparator.comparingInt(RequiredText::shortest)).orElseThrow();
  }

  private List<List<String>> sequence(int depth) {
    var required = new ArrayList<List<String>>();
    var run = new StringBuilder();
    while (understood && at < regex.length() && !isAt("|)")) {
      if (skip("(")) {
        endRun(run, required);
        required.addAll(group(depth + 1));
        continue;
      }
      int literal = character();
      if (skipRepetition() || literal < 0) {
        endRun(run, required);
      } else {
        run.append((char) literal);
      }
    }
    endRun(run, required);
    return required;
  }

  private static void endRun(StringBuilder run, List<List<String>> into) {
    if (!run.isEmpty()) {
      into.add(List.of(run.toString()));
      run.setLength(0);
    }
  }

  private List<List<String>> group(int depth) {
    understood &= depth <= MAX_DEPTH;
    if (skip("?")) {
      while (skip("imsU-")) {
        hasFlags = true;
      }
      if (skip(")")) {
        // A repetition here would apply to the text before the flags.
        understood &= !skipRepetition();
        return List.of();
      }
      understood &= skip(":");
    }
    List<List<String>> inner = alternatives(depth);
    understood &= skip(")");
    return skipRepetition() ? List.of() : inner;
  }

  /// Reads one character, class or anchor, and returns -1 unless it is a literal.
  private int character() {
    if (skip(".^$")) {
      return -1;
    }
    if (skip("[")) {
      skipClass();
      return -1;
    }
    boolean escaped = skip("\\");
    if (escaped && (skip("dDsSwWbBAznrt") || at == regex.length())) {
      return -1;
    }
    char next = regex.charAt(at++);
    understood &= !(escaped && Character.isLetterOrDigit(next));
    return Character.isSurrogate(next) || (hasFlags && next > 0x7f) ? -1 : next;
  }

  private void skipClass() {
    skip("^");
    skip("]");
    while (at < regex.length() && !isAt("[]")) {
      at += isAt("\\") ? 2 : 1;
    }
    understood &= skip("]");
  }

  private boolean skipRepetition() {
    int from = at;
    while (isAt("*+?{")) {
      if (regex.charAt(at++) == '{') {
        while (isAt("0123456789,")) {
          at++;
        }
        understood &= skip("}");
      }
    }
    return at > from;
  }

  private boolean isAt(String anyOf) {
    return at < regex.length() && anyOf.indexOf(regex.charAt(at)) >= 0;
  }

  private boolean skip(String anyOf) {
    boolean found = isAt(anyOf);
    at += found ? 1 : 0;
    return found;
  }
}
