package tocsin.problem.detect;

import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.IntegrationId;

/// Which receivers would deliver an alarm now, and which of them page.
///
/// @param broken the integrations that are known to fail
/// @param exhausted the receivers whose steps and fallbacks have all failed
public record Audience(ReceiverGraph reach, Set<IntegrationId> broken, Set<String> exhausted) {
  private static final String WEBHOOK = "webhook";
  private static final Set<String> PAGERS =
      Set.of("pagerduty", "opsgenie", "victorops", "incidentio", "pushover", "twilio", "sns");

  /// A webhook can lead anywhere, so the name of its receiver is the only hint.
  private static final Pattern PAGER_NAME =
      Pattern.compile("(?i)page|paging|on.?call|sms|phone|opsgenie");

  /// Whether a receiver or one of its steps has an integration that works. A fallback does not
  /// count, because it would get an alarm only after the broken receiver has failed with it.
  public boolean works(String receiver) {
    if (exhausted.contains(receiver)) {
      return false;
    }
    return hasWorkingIntegration(receiver)
        || (!reach.steps(receiver).isEmpty()
            && reach.others(receiver).stream().anyMatch(this::hasWorkingIntegration));
  }

  private boolean hasWorkingIntegration(String receiver) {
    return !broken.containsAll(places(reach, receiver));
  }

  /// The integrations of a receiver.
  public static List<IntegrationId> places(ReceiverGraph reach, String receiver) {
    var counts = new HashMap<String, Integer>();
    return reach.integrations(receiver).stream()
        .map(type -> new IntegrationId(receiver, type, counts.merge(type, 1, Integer::sum) - 1))
        .toList();
  }

  /// Whether a type of integration is a pager or a phone.
  public static boolean isPager(String type) {
    return PAGERS.contains(type);
  }

  /// Whether a receiver is a pager or a phone, or has escalation steps.
  boolean pages(String receiver) {
    List<String> types = reach.integrations(receiver);
    return !reach.steps(receiver).isEmpty()
        || types.stream().anyMatch(Audience::isPager)
        || (types.contains(WEBHOOK) && PAGER_NAME.matcher(receiver).find());
  }

  boolean hasWebhook(String receiver) {
    return reach.integrations(receiver).contains(WEBHOOK);
  }

  boolean hasOnlyWebhooks(String receiver) {
    return reach.steps(receiver).isEmpty()
        && reach.integrations(receiver).stream().allMatch(WEBHOOK::equals);
  }
}
