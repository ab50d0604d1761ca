package tocsin.server.api.tocsin;

import tocsin.duration.DurationText;
import tocsin.oncall.internal.Page;
import tocsin.oncall.internal.Reach;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Whom a receiver would notify of a new alert, for the API and the console.
public final class ReceiverSteps {
    private ReceiverSteps() {}

    /// One receiver that is notified. Durations are as in the configuration.
    ///
    /// @param after the time since the alert's first flush
    /// @param every empty unless it is repeated
    /// @param person empty unless a schedule has chosen one
    public record Line(
            String after,
            String every,
            String receiver,
            List<String> integrations,
            String person,
            String reason) {}

    /// The steps for an alert that is first flushed at a time. A team sees only those of its own
    /// receivers, since the server's name other people.
    public static List<Line> of(OutboxService outbox, String receiver, Instant at) {
        Reach reach = outbox.reach();
        if (reach.steps(receiver).isEmpty() || !outbox.isTestable(receiver)) {
            return List.of();
        }
        return reach.of(receiver, at).pages().stream()
                .map(page ->
                        new Line(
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
