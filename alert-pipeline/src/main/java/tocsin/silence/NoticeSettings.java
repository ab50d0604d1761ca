package tocsin.silence;

import java.time.Duration;
import java.util.List;
import tocsin.labels.Labels;

/// Which alerts are raised about silences.
///
/// @param expiringWithin how long before its end a silence is reported; zero for never
/// @param labels added to every notice
/// @param copyLabels the names of the equality matchers that become labels of the notice

public record NoticeSettings(
    boolean created, Duration expiringWithin, Labels labels, List<String> copyLabels) {
  /// No notices.
  public static final NoticeSettings NONE =
      new NoticeSettings(false, Duration.ZERO, Labels.EMPTY, List.of());

  /// Copies the list.
  public NoticeSettings {
    copyLabels = List.copyOf(copyLabels);
  }
}
