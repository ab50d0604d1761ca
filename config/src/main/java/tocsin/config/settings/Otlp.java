package tocsin.config.settings;

import java.util.Arrays;
import java.util.List;

/// The `otlp` section of `tocsin.yml`, which has Prometheus's keys.
///
/// @param strategy how names are translated
/// @param promotesAll whether all resource attributes become labels
/// @param attributes the resource attributes to promote or, with `promotesAll`, to ignore
/// @param keepsIdentifying whether `target_info` keeps the attributes that form `job` and
///   `instance`
/// @param customBuckets whether classic histograms become native ones with custom buckets
/// @param promotesScope whether the scope's name, version and attributes become labels
/// @param prefixesUnderscore whether a label that starts with one underscore gets the prefix `key`
/// @param keepsUnderscores whether consecutive underscores are preserved
public record Otlp(
    Strategy strategy,
    boolean promotesAll,
    List<String> attributes,
    boolean keepsIdentifying,
    boolean customBuckets,
    boolean promotesScope,
    boolean prefixesUnderscore,
    boolean keepsUnderscores) {
  /// Upstream's defaults.
  public static final Otlp DEFAULT =
      new Otlp(
          Strategy.UNDERSCORES_AND_SUFFIXES, false, List.of(), false, false, false, true, true);

  /// How metric names are translated.
  public enum Strategy {
    /// Escaped, with unit and type suffixes.
    UNDERSCORES_AND_SUFFIXES("UnderscoreEscapingWithSuffixes", true, true),
    /// Escaped, without suffixes.
    UNDERSCORES("UnderscoreEscapingWithoutSuffixes", true, false),
    /// Unescaped, with unit and type suffixes.
    SUFFIXES("NoUTF8EscapingWithSuffixes", false, true),
    /// Unchanged.
    NONE("NoTranslation", false, false);

    private final String word;
    private final boolean escapes;
    private final boolean suffixes;

    Strategy(String word, boolean escapes, boolean suffixes) {
      this.word = word;
      this.escapes = escapes;
      this.suffixes = suffixes;
    }

    public static Strategy of(String word) {
      for (Strategy each : values()) {
        if (each.word.equals(word)) {
          return each;
        }
      }
      List<String> words = Arrays.stream(values()).map(each -> each.word).toList();
      throw new IllegalArgumentException("expected one of " + words + ", found \"" + word + "\"");
    }

    /// Whether names keep letters, digits and underscores only.
    public boolean escapes() {
      return escapes;
    }

    /// Whether the unit and `total` are appended.
    public boolean suffixes() {
      return suffixes;
    }
  }

  /// Copies the names.
  public Otlp {
    attributes = List.copyOf(attributes);
  }
}
