package tocsin.storage.otlp;

import java.time.Duration;
import java.util.Set;

/// The settings of Prometheus's `otlp` block.
///
/// @param escapesNames whether names keep only letters, digits and underscores
/// @param addsSuffixes whether units and `total` are appended to metric names
/// @param promotesAll whether all resource attributes become labels
/// @param attributes the resource attributes to promote; with `promotesAll`, those to ignore
/// @param keepsIdentifying whether `target_info` keeps the attributes that form `job` and
///   `instance`
/// @param customBuckets whether classic histograms become native ones with custom buckets
/// @param promotesScope whether the scope's name, version and attributes become labels
/// @param prefixesUnderscore whether a label that starts with one underscore gets the prefix `key`
/// @param keepsUnderscores whether repeated underscores are preserved
/// @param lookback the query lookback; `target_info` is written twice in each
public record OtlpTranslation(
    boolean escapesNames,
    boolean addsSuffixes,
    boolean promotesAll,
    Set<String> attributes,
    boolean keepsIdentifying,
    boolean customBuckets,
    boolean promotesScope,
    boolean prefixesUnderscore,
    boolean keepsUnderscores,
    Duration lookback) {
  /// Upstream's defaults.
  public static final OtlpTranslation DEFAULT =
      new OtlpTranslation(
          true, true, false, Set.of(), false, false, false, true, true, Duration.ofMinutes(5));

  /// Copies the names.
  public OtlpTranslation {
    attributes = Set.copyOf(attributes);
  }

  boolean promotes(String attribute) {
    return promotesAll != attributes.contains(attribute);
  }
}
