package tocsin.layout;

import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;

/// Finds the trends for one receiver's messages.
@FunctionalInterface
public interface Trends {
  /// Finds none.
  Trends NONE = _ -> Map.of();

  /// Blocks briefly, and leaves out what it cannot find in that time.
  Map<Fingerprint, Trend> of(List<Alert> firing) throws InterruptedException;
}
