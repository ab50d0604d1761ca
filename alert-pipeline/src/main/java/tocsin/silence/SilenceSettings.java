package tocsin.silence;

import java.util.List;

/// The `silences` section of `tocsin.yml`.

public record SilenceSettings(
    SilencePolicy policy, NoticeSettings notices, List<RecurringSilence> recurring) {
  /// The settings without that section.
  public static final SilenceSettings DEFAULT =
      new SilenceSettings(SilencePolicy.NONE, NoticeSettings.NONE, List.of());

  /// Copies the list.
  public SilenceSettings {
    recurring = List.copyOf(recurring);
  }
}
