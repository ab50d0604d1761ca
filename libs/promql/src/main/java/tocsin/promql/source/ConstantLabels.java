package tocsin.promql.source;

import tocsin.labels.Labels;

/// The labels that all scraped targets have at some time. Remote write adds a server's external
/// labels to every series, and does not say which they are, so they are among these.
///
/// @param all in joins and groupings, a series that lacks one of these counts as having it
/// @param external those that alerts get. A wrong guess could misroute an alert, so they are fewer
public record ConstantLabels(Labels all, Labels external) {
  /// Plain PromQL.
  public static final ConstantLabels NONE = new ConstantLabels(Labels.EMPTY, Labels.EMPTY);
}
