package tocsin.promql.source;

import java.util.List;
import java.util.Set;
import tocsin.labels.Labels;

/// A change of a server's external labels, after which its targets went on under the new ones.
///
/// @param from the labels that were replaced or removed
/// @param to those that took their place
/// @param instances those of its targets. Another sender may still use the old labels
public record Rename(Labels from, Labels to, Set<String> instances) {
  /// The labels that a series has after some renames.
  public static Labels apply(List<Rename> renames, Labels series) {
    for (Rename rename : renames) {
      if (rename.appliesTo(series)) {
        var renamed = rename.to.toBuilder();
        series.minus(rename.from).forEachLabel(renamed::set);
        return renamed.build();
      }
    }
    return series;
  }

  private boolean appliesTo(Labels series) {
    return from.minus(series).isEmpty()
        && (!series.has("instance") || instances.contains(series.get("instance")));
  }
}
