package tocsin.alertmanagers;

import java.io.IOException;
import java.util.List;
import tocsin.alertmanagers.Discovery.TargetGroup;

/// Runs service discovery. Blocks.
@FunctionalInterface
public interface Finder {
  /// Returns the current target groups.
  ///
  /// @throws IOException if discovery fails; the previous targets stay in use
  List<TargetGroup> find() throws IOException, InterruptedException;
}
