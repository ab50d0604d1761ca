package tocsin.storage.wal;

import java.nio.file.Path;

/// The settings of a WAL.
///
/// @param segmentBytes the segment size, a multiple of 32 KiB
/// @param syncBeforeAnswer whether each group of writes waits for fsync. Without it, a write
///   survives a process crash but not a power failure, as in Prometheus
public record WalSettings(Path folder, int segmentBytes, boolean syncBeforeAnswer) {
  /// Prometheus's defaults: 128 MiB segments, and no fsync before the response.
  public static WalSettings of(Path folder) {
    return new WalSettings(folder, 128 << 20, false);
  }

  /// Checks that a segment consists of whole pages.
  public WalSettings {
    if (segmentBytes < WalFormat.PAGE || segmentBytes % WalFormat.PAGE != 0) {
      throw new IllegalArgumentException(
          "segments of " + segmentBytes + " bytes, expected a multiple of 32768");
    }
  }
}
