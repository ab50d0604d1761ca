package tocsin.labels;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The named character classes and the case folding of Go's regular expressions, from the JDK's
/// Unicode tables.
final class CharacterSets {
  /// The number of code points.
  static final int ALL = Character.MAX_CODE_POINT + 1;

  /// Each value lists the first and the last character of its ranges.
  private static final Map<String, String> POSIX =
      Map.ofEntries(
          Map.entry("alnum", "09AZaz"),
          Map.entry("alpha", "AZaz"),
          Map.entry("ascii", "\0\177"),
          Map.entry("blank", "\t\t  "),
          Map.entry("cntrl", "\0\37\177\177"),
          Map.entry("digit", "09"),
          Map.entry("graph", "!~"),
          Map.entry("lower", "az"),
          Map.entry("print", " ~"),
          Map.entry("punct", "!/:@[`{~"),
          Map.entry("space", "\t\r  "),
          Map.entry("upper", "AZ"),
          Map.entry("word", "09AZ__az"),
          Map.entry("xdigit", "09AFaf"));

  /// The names of each general category, in the order of [Character#getType(int)].
  private static final List<String> CATEGORIES =
      """
      cn unassigned c other
      lu uppercaseletter l letter lc casedletter
      ll lowercaseletter l letter lc casedletter
      lt titlecaseletter l letter lc casedletter
      lm modifierletter l letter
      lo otherletter l letter
      mn nonspacingmark m mark combiningmark
      me enclosingmark m mark combiningmark
      mc spacingmark m mark combiningmark
      nd decimalnumber digit n number
      nl letternumber n number
      no othernumber n number
      zs spaceseparator z separator
      zl lineseparator z separator
      zp paragraphseparator z separator
      cc control cntrl c other
      cf format c other
      -
      co privateuse c other
      cs surrogate c other
      pd dashpunctuation p punctuation punct
      ps openpunctuation p punctuation punct
      pe closepunctuation p punctuation punct
      pc connectorpunctuation p punctuation punct
      po otherpunctuation p punctuation punct
      sm mathsymbol s symbol
      sc currencysymbol s symbol
      sk modifiersymbol s symbol
      so othersymbol s symbol
      pi initialpunctuation p punctuation punct
      pf finalpunctuation p punctuation punct
      """
          .lines()
          .toList();

  /// Holds only valid names, so its size is bounded.
  private static final Map<String, BitSet> UNICODE = new ConcurrentHashMap<>();

  private CharacterSets() {}

  /// `[:name:]`.
  static Optional<BitSet> posix(String name) {
    return Optional.ofNullable(POSIX.get(name)).map(CharacterSets::ranges);
  }

  /// `\d`, `\s` or `\w`, by its letter in either case.
  static BitSet perl(int letter) {
    return ranges(
        switch (letter) {
          case 'd', 'D' -> "09";
          case 's', 'S' -> "\t\n\f\r  ";
          default -> "09AZ__az";
        });
  }

  private static BitSet ranges(String bounds) {
    var set = new BitSet();
    for (int i = 0; i < bounds.length(); i += 2) {
      set.set(bounds.charAt(i), bounds.charAt(i + 1) + 1);
    }
    return set;
  }

  /// `\p{name}`. Case, spaces, hyphens and underscores in the name are ignored.
  static Optional<BitSet> unicode(String name) {
    String key = canonical(name);
    return property(key)
        .map(test -> (BitSet) UNICODE.computeIfAbsent(key, _ -> matching(test)).clone());
  }

  private static String canonical(String name) {
    return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(" ", "");
  }

  private static BitSet matching(IntPredicate test) {
    var set = new BitSet();
    IntStream.range(0, ALL).filter(test).forEach(set::set);
    return set;
  }

  private static Optional<IntPredicate> property(String name) {
    return switch (name) {
      case "any" -> Optional.of(_ -> true);
      case "ascii" -> Optional.of(c -> c < 0x80);
      case "assigned" -> Optional.of(Character::isDefined);
      default -> category(name).or(() -> script(name));
    };
  }

  private static Optional<IntPredicate> category(String name) {
    var types = new BitSet();
    for (int type = 0; type < CATEGORIES.size(); type++) {
      types.set(type, List.of(CATEGORIES.get(type).split(" ", -1)).contains(name));
    }
    return types.isEmpty() ? Optional.empty() : Optional.of(c -> types.get(Character.getType(c)));
  }

  private static Optional<IntPredicate> script(String name) {
    return Stream.of(Character.UnicodeScript.values())
        .filter(script -> canonical(script.name()).equals(name))
        .findFirst()
        .map(script -> c -> Character.UnicodeScript.of(c) == script);
  }

  /// Adds every character that differs from a member only in case.
  static void fold(BitSet set) {
    for (int[] variants : CaseVariants.GROUPS) {
      boolean present = false;
      for (int c : variants) {
        present |= set.get(c);
      }
      if (present) {
        IntStream.of(variants).forEach(set::set);
      }
    }
  }

  /// Groups of characters that are equal under simple case folding, computed on first use.
  private static final class CaseVariants {
    private static final int END_OF_CASED_PLANES = 0x20000;
    private static final List<int[]> GROUPS = groups();

    private static List<int[]> groups() {
      var groups = new HashMap<Integer, IntStream.Builder>();
      for (int c = 0; c < END_OF_CASED_PLANES; c++) {
        int folded = Character.toLowerCase(Character.toUpperCase(c));
        // The Turkish dotted and dotless i have case mappings, but no simple folding.
        if (folded != c && c != 'İ' && c != 'ı') {
          groups.computeIfAbsent(folded, key -> IntStream.builder().add(key)).add(c);
        }
      }
      return groups.values().stream().map(group -> group.build().toArray()).toList();
    }
  }
}
