package tocsin.server.api.prometheus;

import java.util.List;
import java.util.Map;

/// Provides the metric metadata that senders supplied.
@FunctionalInterface
public interface MetadataSource {
  /// All descriptions, by metric.
  Map<String, List<Description>> all();

  /// One description of a metric.
  record Description(String type, String unit, String help) {}
}
