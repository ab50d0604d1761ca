package tocsin.server.api.tocsin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.duration.DurationText;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.server.responses.StepsResponse;

/// Whom a receiver would notify of a new alert, for the API and the console.
public final class ReceiverSteps {
  private ReceiverSteps() {}

  /// The steps for an alert that is first flushed at a time. A team sees only those of its own
  /// receivers, since the server's name other people.
  public static List<StepsResponse.Step> of(OutboxService outbox, String receiver, Instant at) {
    ReceiverGraph reach = outbox.reach();
    if (reach.steps(receiver).isEmpty() || !outbox.isTestable(receiver)) {
      return List.of();
    }
    return reach.of(receiver, at).pages().stream()
        .map(page ->
            new StepsResponse.Step(
                DurationText.format(Duration.between(at, page.first())),
                page.every().map(DurationText::format).orElse(""),
                page.receiver(),
                reach.integrations(page.receiver()),
                switch (page.cause()) {
                  case Page.OnCall chosen -> chosen.person();
                  case Page.Next chosen -> chosen.person();
                  default -> "";
                },
                page.describe(receiver)))
        .toList();
  }
}
