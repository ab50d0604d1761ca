package tocsin.server.api.prometheus;

import java.io.IOException;
import java.util.List;
import tocsin.labels.Matcher;

/// Administrative operations of the storage. Each blocks until its result is durable.
public interface TsdbAdmin {
  /// Deletes an inclusive range from the matching series.
  void delete(List<Matcher> matchers, long from, long to) throws IOException;

  /// Frees the disk space of deleted samples.
  void cleanTombstones() throws IOException;

  /// Creates a snapshot.
  ///
  /// @return the name of its directory
  String snapshot(boolean withHead) throws IOException;
}
