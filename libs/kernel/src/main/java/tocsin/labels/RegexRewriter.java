package tocsin.labels;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.metering.RequestMemory;

/// Rewrites a Go regular expression so that RE2/J gives it the same meaning. It avoids these faults
/// of RE2/J:
///
/// - It factors `P` and `(?i:p)` out of alternatives as if they were equal, and it turns `[Pp]` and
///   `(?:P|p)` into the latter.
/// - Case folding never ends for some characters outside ASCII.
/// - Its Unicode tables are old, and lack the long names of categories.
/// - It rejects duplicate group names, and a repeated literal brace.
final class RegexRewriter {
  /// Separates a duplicate group name from its number.
  static final String DUPLICATE = "__duplicate";

  /// A lone surrogate, which occurs in no valid text. With it, a class is not turned into a
  /// literal.
  private static final String NEVER = "\\x{d800}";

  /// RE2/J parses classes in quadratic time. Further Unicode classes are left to its own tables.
  private static final int MAX_EXPANDED_CLASSES = 16;

  /// For the same reason, further letters are left to RE2/J if it can fold them at all.
  private static final int MAX_EXPANDED_LETTERS = 2_000;

  /// A character of the rewritten text, which may be an operator that has no state.
  private static final long CHARACTER_BYTES = 24;

  /// The ranges of a class such as `\pL`.
  private static final long UNICODE_CLASS_BYTES = 8 << 10;

  private static final Pattern REPEAT =
      Pattern.compile("\\{(0|[1-9]\\d{0,8})(,(0|[1-9]\\d{0,8})?)?}");
  private static final Pattern NAMED_GROUP = Pattern.compile("\\(\\?P?<(\\w+)>");
  private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsU]*)(?:-([imsU]+))?([:)])");
  private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)(\\w*):]");
  private static final Pattern PERL_CLASS = Pattern.compile("\\\\[dswDSW]");
  private static final Pattern UNICODE_CLASS =
      Pattern.compile("\\\\([pP])(?:\\{(\\^?)([^}]*)}|(.))");
  private static final Pattern ASSERTION = Pattern.compile("\\\\[AbBz]");
  private static final Pattern NUMERIC_ESCAPE =
      Pattern.compile(
          "\\\\(?:(0[0-7]{0,2}|[1-7][0-7]{1,2})|x(\\p{XDigit}{2})|x\\{0*((?:10|\\p{XDigit})?\\p{XDigit}{1,4})})");

  private final String text;
  private final Matcher token;
  private final RegexSize size;
  private final StringBuilder out = new StringBuilder();
  private final ArrayDeque<Scope> outer = new ArrayDeque<>();
  private final Map<String, Integer> groupNames = new HashMap<>();

  /// For each ASCII letter in upper case, whether its first use as a literal ignored case.
  private final Map<Integer, Boolean> firstUse = new HashMap<>();

  private Scope scope = new Scope(false);
  private int expandedClasses;
  private int expandedLetters;
  private int at;

  /// The state of one group.
  private static final class Scope {
    private boolean ignoresCase;
    private boolean hasAlternatives;
    private int operandsInAlternative;

    Scope(boolean ignoresCase) {
      this.ignoresCase = ignoresCase;
    }
  }

  private RegexRewriter(String text) {
    this.text = text;
    this.token = REPEAT.matcher(text);
    this.size = new RegexSize(text);
  }

  /// The equivalent expression. Misplaced operators are left for RE2/J to report.
  ///
  /// @throws PatternSyntaxException if the expression is malformed or too large
  static String rewrite(String text) {
    var rewriter = new RegexRewriter(text);
    while (rewriter.at < text.length()) {
      int written = rewriter.out.length();
      rewriter.next();
      RequestMemory.charge(CHARACTER_BYTES * Math.max(0, rewriter.out.length() - written));
    }
    if (!rewriter.outer.isEmpty()) {
      throw new PatternSyntaxException("missing closing )", text);
    }
    rewriter.size.finish();
    return rewriter.out.toString();
  }

  private void next() {
    switch (text.charAt(at)) {
      case '(' -> open();
      case ')' -> close();
      case '[' -> bracketClass();
      case '{' -> brace();
      case '\\' -> escape();
      case '|' -> {
        size.alternative();
        scope.hasAlternatives = true;
        scope.operandsInAlternative = 0;
        copy();
      }
      case '*', '+', '?' -> {
        size.loop();
        copy();
      }
      case '^', '$' -> {
        size.assertion();
        copy();
      }
      case '.' -> {
        operand();
        copy();
      }
      default -> literal(codePoint(), scope.ignoresCase);
    }
  }

  private void copy() {
    out.append(text.charAt(at++));
  }

  private void operand() {
    size.character();
    scope.operandsInAlternative++;
  }

  private boolean take(Pattern pattern) {
    boolean found = token.usePattern(pattern).region(at, text.length()).lookingAt();
    if (found) {
      at = token.end();
    }
    return found;
  }

  private boolean take(String prefix) {
    boolean found = text.startsWith(prefix, at);
    at += found ? prefix.length() : 0;
    return found;
  }

  private int codePoint() {
    int c = text.codePointAt(at);
    at += Character.charCount(c);
    return c;
  }

  private void open() {
    if (take(NAMED_GROUP)) {
      int earlier = groupNames.merge(token.group(1), 1, Integer::sum) - 1;
      out.append("(?P<")
          .append(token.group(1))
          .append(earlier == 0 ? "" : DUPLICATE + earlier)
          .append('>');
      enter(true);
    } else if (take(FLAGS)) {
      out.append(token.group());
      if (token.group(3).equals(":")) {
        enter(false);
      }
      boolean cleared = token.group(2) != null && token.group(2).contains("i");
      scope.ignoresCase = !cleared && (scope.ignoresCase || token.group(1).contains("i"));
    } else if (text.startsWith("(?P<", at) || text.startsWith("(?<", at)) {
      int end = text.indexOf('>', at);
      throw new PatternSyntaxException(
          "invalid named capture", text.substring(at, end < 0 ? text.length() : end + 1));
    } else if (text.startsWith("(?", at)) {
      throw new PatternSyntaxException(
          "invalid or unsupported Perl syntax",
          text.substring(at, Math.min(at + 3, text.length())));
    } else {
      copy();
      enter(true);
    }
  }

  private void enter(boolean capturing) {
    size.open(capturing);
    scope.operandsInAlternative++;
    outer.push(scope);
    scope = new Scope(scope.ignoresCase);
  }

  private void close() {
    if (outer.isEmpty()) {
      throw new PatternSyntaxException("unexpected )", text);
    }
    if (scope.hasAlternatives && scope.operandsInAlternative == 1) {
      out.append('|').append(NEVER);
    }
    copy();
    size.close();
    scope = outer.pop();
  }

  private void brace() {
    if (!take(REPEAT)) {
      literal(codePoint(), false);
      return;
    }
    int min = Integer.parseInt(token.group(1));
    int copies = min;
    if (token.group(2) != null) {
      copies = token.group(3) == null ? Math.max(1, min) : Integer.parseInt(token.group(3));
    }
    size.repeat(token.group(), copies, min == 0);
    out.append(token.group());
  }

  private void escape() {
    if (take("\\Q")) {
      quotation();
    } else if (take(ASSERTION)) {
      size.assertion();
      out.append(token.group());
    } else if (take(PERL_CLASS)) {
      operand();
      out.append(token.group());
    } else if (take(UNICODE_CLASS)) {
      var set = new BitSet();
      String unexpanded = addUnicodeClass(set);
      writeClass(set, unexpanded, false);
    } else {
      literal(character(), scope.ignoresCase);
    }
  }

  private void quotation() {
    // Even an empty quotation separates the operators around it.
    out.append("\\Q\\E");
    while (at < text.length() && !take("\\E")) {
      literal(codePoint(), scope.ignoresCase);
    }
  }

  /// Reads one character, which may be escaped.
  private int character() {
    if (text.charAt(at) != '\\') {
      return codePoint();
    }
    if (take(NUMERIC_ESCAPE)) {
      return token.group(1) != null
          ? Integer.parseInt(token.group(1), 8)
          : Integer.parseInt(Objects.requireNonNullElse(token.group(2), token.group(3)), 16);
    }
    if (++at == text.length()) {
      throw new PatternSyntaxException("trailing backslash at end of expression", "");
    }
    int c = codePoint();
    int control = "afnrtv".indexOf(c);
    if (control >= 0) {
      return "\7\f\n\r\t\13".charAt(control);
    }
    if (c < 0x80 && Character.isLetterOrDigit(c)) {
      throw new PatternSyntaxException("invalid escape sequence", "\\" + Character.toString(c));
    }
    return c;
  }

  private void literal(int c, boolean ignoresCase) {
    if (isSafeLiteral(c, ignoresCase)
        || (++expandedLetters > MAX_EXPANDED_LETTERS && hasReversibleCase(c))) {
      operand();
      write(c, "\\.+*?()|[]{}^$");
      return;
    }
    var set = new BitSet();
    set.set(c);
    writeClass(folded(set), "", false);
  }

  /// Only ASCII is left for RE2/J to fold, and no letter is a literal both with and without
  /// folding.
  private boolean isSafeLiteral(int c, boolean ignoresCase) {
    if (c >= 0x80) {
      return !ignoresCase
          || (Character.toUpperCase(c) == c
              && Character.toLowerCase(c) == c
              && !Character.isLowerCase(c));
    }
    return !Character.isLetter(c)
        || firstUse.computeIfAbsent(Character.toUpperCase(c), _ -> ignoresCase) == ignoresCase;
  }

  private static boolean hasReversibleCase(int c) {
    return c
        == (Character.isLowerCase(c)
            ? Character.toLowerCase(Character.toUpperCase(c))
            : Character.toUpperCase(Character.toLowerCase(c)));
  }

  private void bracketClass() {
    int start = at++;
    boolean negated = take("^");
    var set = new BitSet();
    var unexpanded = new StringBuilder();
    do {
      if (at == text.length()) {
        throw new PatternSyntaxException("missing closing ]", text.substring(start));
      }
      if (take(POSIX_CLASS)) {
        add(set, known(CharacterSets.posix(token.group(2))), !token.group(1).isEmpty());
      } else if (take(PERL_CLASS)) {
        char letter = text.charAt(at - 1);
        add(set, CharacterSets.perl(letter), Character.isUpperCase(letter));
      } else if (take(UNICODE_CLASS)) {
        unexpanded.append(addUnicodeClass(set));
      } else {
        addRange(set);
      }
    } while (!take("]"));
    writeClass(folded(set), unexpanded.toString(), negated);
  }

  private void addRange(BitSet set) {
    int start = at;
    int first = character();
    boolean isRange = at + 1 < text.length() && !text.startsWith("-]", at) && take("-");
    int last = isRange ? character() : first;
    if (last < first) {
      throw new PatternSyntaxException("invalid character class range", text.substring(start, at));
    }
    set.set(first, last + 1);
  }

  /// Adds the class just read, or returns its text if too many have been expanded.
  private String addUnicodeClass(BitSet set) {
    RequestMemory.charge(UNICODE_CLASS_BYTES);
    if (++expandedClasses > MAX_EXPANDED_CLASSES) {
      return token.group();
    }
    String name = Objects.requireNonNullElse(token.group(3), token.group(4));
    add(
        set,
        known(CharacterSets.unicode(name)),
        token.group(1).equals("P") != "^".equals(token.group(2)));
    return "";
  }

  private BitSet known(Optional<BitSet> named) {
    return named.orElseThrow(
        () -> new PatternSyntaxException("invalid character class range", token.group()));
  }

  private void add(BitSet set, BitSet named, boolean negated) {
    BitSet members = folded(named);
    if (negated) {
      members.flip(0, CharacterSets.ALL);
    }
    set.or(members);
  }

  private BitSet folded(BitSet set) {
    if (scope.ignoresCase) {
      CharacterSets.fold(set);
    }
    return set;
  }

  private void writeClass(BitSet set, String unexpanded, boolean negated) {
    operand();
    out.append(scope.ignoresCase ? "(?-i:[" : "[").append(negated ? "^" : "").append(unexpanded);
    if (negated && set.cardinality() >= CharacterSets.ALL - 2) {
      set.clear(Character.MIN_SURROGATE);
    }
    for (int first = set.nextSetBit(0); first >= 0; ) {
      int end = set.nextClearBit(first);
      write(first, "\\[]^-");
      if (end > first + 1) {
        out.append('-');
        write(end - 1, "\\[]^-");
      }
      first = set.nextSetBit(end);
    }
    if (set.isEmpty() || (!negated && set.cardinality() <= 2)) {
      out.append(NEVER);
    }
    out.append(scope.ignoresCase ? "])" : "]");
  }

  private void write(int c, String special) {
    if (Character.getType(c) == Character.SURROGATE) {
      out.append("\\x{").append(Integer.toHexString(c)).append('}');
    } else {
      out.append(special.indexOf(c) >= 0 ? "\\" : "").appendCodePoint(c);
    }
  }
}
