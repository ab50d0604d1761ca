package tocsin.server.api.tocsin;

import com.google.common.base.CharMatcher;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Quoting;
import tocsin.oncall.Chain;
import tocsin.oncall.ReceiverGraph;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.responses.StepsResponse;

/// Whom a receiver would notify of a new alert, for the API and the console.
public final class ReceiverSteps {
  private ReceiverSteps() {}

  /// Reads labels that are each given as `name=value`.
  ///
  /// @throws IllegalArgumentException if one has another form
  public static Labels labels(List<String> pairs) {
    var labels = new LabelsBuilder();
    for (String pair : pairs) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank()) {
        throw new IllegalArgumentException(
            "expected a label such as severity=warning, got " + Quoting.quote(pair));
      }
      labels.set(parts[0].strip(), CharMatcher.anyOf("\" ").trimFrom(parts[1]));
    }
    return labels.build();
  }

  /// The steps for an alert that is first flushed at a time. A team sees only those of its own
  /// receivers, since the server's name other people.
  ///
  /// @param alert without labels, every step is listed
  public static List<StepsResponse.Step> of(
      ReceiverService receivers, String receiver, Labels alert, Instant at) {
    ReceiverGraph reach = receivers.reach();
    if (reach.steps(receiver).isEmpty() || !receivers.owns(RequestScope.current(), receiver)) {
      return List.of();
    }
    Chain chain = alert.isEmpty() ? reach.of(receiver, at) : reach.of(receiver, alert, at);
    return chain.pages().stream()
        .map(page ->
            new StepsResponse.Step(
                DurationText.format(
                    Duration.between(at, page.first()).truncatedTo(ChronoUnit.SECONDS)),
                page.every().map(DurationText::format).orElse(""),
                page.receiver(),
                reach.integrations(page.receiver()),
                page.person().orElse(""),
                page.describe(receiver)))
        .distinct()
        .toList();
  }
}
