package tocsin.pipeline;

/// Selects alerts by state. As in Alertmanager, an alert that is muted in several ways matches only
/// if all of them are selected.
///
/// @param muted by a time interval
public record StateFilter(boolean active, boolean silenced, boolean inhibited, boolean muted) {
  /// All alerts.
  public static final StateFilter ALL = new StateFilter(true, true, true, true);
}
