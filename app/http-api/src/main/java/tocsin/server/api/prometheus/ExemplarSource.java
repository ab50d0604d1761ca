package tocsin.server.api.prometheus;

import java.util.List;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Provides exemplars.
@FunctionalInterface
public interface ExemplarSource {
  /// Finds the exemplars in an inclusive range for the series that match any selector, in label
  /// order.
  List<OfSeries> find(List<List<Matcher>> selections, long from, long to);

  /// The exemplars of a series, the oldest first.
  record OfSeries(Labels series, List<Exemplar> exemplars) {
    /// Copies the list.
    public OfSeries {
      exemplars = List.copyOf(exemplars);
    }
  }

  /// One exemplar.
  record Exemplar(Labels labels, double value, long timestampMillis) {}
}
