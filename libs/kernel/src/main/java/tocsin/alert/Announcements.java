package tocsin.alert;

import java.util.Set;
import tocsin.labels.Labels;

/// The built-in alerts that only inform. They ask for no answer, and so ring no phone.
public final class Announcements {
  public static final String ON_CALL_CHANGED = "TocsinOnCallChanged";
  public static final String SILENCE_CREATED = "TocsinSilenceCreated";
  public static final String SILENCE_EXPIRING = "TocsinSilenceExpiring";

  private static final Set<String> NAMES =
      Set.of(DirectAlerts.HANDOFF, ON_CALL_CHANGED, SILENCE_CREATED, SILENCE_EXPIRING);

  private Announcements() {}

  public static boolean include(Labels alert) {
    return NAMES.contains(alert.get(Labels.ALERT_NAME));
  }
}
