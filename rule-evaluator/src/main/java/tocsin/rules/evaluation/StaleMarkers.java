package tocsin.rules.evaluation;

import java.util.Collection;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;

/// Creates stale markers.
final class StaleMarkers {
  private StaleMarkers() {}

  static List<Sample> of(Collection<Labels> series, long atMillis) {
    return series.stream().map(labels -> new Sample(labels, atMillis, StaleMarker.VALUE)).toList();
  }
}
