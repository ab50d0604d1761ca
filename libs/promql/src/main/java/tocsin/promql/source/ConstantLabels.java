package tocsin.promql.source;

import java.util.List;
import tocsin.labels.Labels;

/// The labels that the targets of a query all have at some time. Remote write adds a server's
/// external labels to every series, and does not say which they are, so they are among these.
///
/// @param all in joins and groupings, a series that lacks one of these counts as having it
/// @param external those that alerts get. A wrong guess could misroute an alert, so they are fewer
/// @param renames a series with the old labels of one is read as the past of that with the new
public record ConstantLabels(Labels all, Labels external, List<Rename> renames) {
  /// Plain PromQL.
  public static final ConstantLabels NONE =
      new ConstantLabels(Labels.EMPTY, Labels.EMPTY, List.of());

  /// The same with other labels for alerts.
  public ConstantLabels withExternal(Labels others) {
    return new ConstantLabels(all, others, renames);
  }

  /// Whether a query gives the same results with other constant labels.
  public boolean readsLike(ConstantLabels other) {
    return all.equals(other.all) && renames.equals(other.renames);
  }
}
