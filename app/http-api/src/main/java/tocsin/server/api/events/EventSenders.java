package tocsin.server.api.events;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import tocsin.alert.AlertPool.Description;
import tocsin.events.EventSender;
import tocsin.events.Events;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.member.environment.LoopCalls;

/// Finds the sender of a request, and passes its events to the pipeline.
///
/// @param isSettled whether this member has the alerts of its peers
public record EventSenders(
    Supplier<List<EventSender>> configured,
    BooleanSupplier isSettled,
    Events events,
    EventLoop loop,
    AlertBounds bounds) {
  /// Empty for a wrong key. While a sender's key file is unreadable, nothing shows that it is
  /// wrong.
  Optional<EventSender> withKey(String key) {
    List<EventSender> all = configured.get();
    Optional<EventSender> sender = all.stream().filter(each -> each.key().matches(key)).findFirst();
    if (sender.isEmpty() && !all.stream().allMatch(each -> each.key().isUsable())) {
      throw new EventRefusal(
          503, "the key is unknown, and that of a sender cannot be read; see the log");
    }
    return sender;
  }

  /// An event that ends or acknowledges an alert needs the events before it.
  void requireAlertsOfPeers() {
    if (!isSettled.getAsBoolean()) {
      throw new EventRefusal(503, "this member is still joining its cluster; try again");
    }
  }

  /// The alert for what a sender has sent.
  ///
  /// @throws IllegalArgumentException if its labels are too large
  Description alertOf(EventSender sender, Labels labels, Labels annotations, String url) {
    return bounds.fit(new Description(sender.labelsOf(labels), annotations, url));
  }

  /// Returns once a change is durable.
  void apply(Function<Events, CompletionStage<Void>> change) throws InterruptedException {
    LoopCalls.await(loop, () -> change.apply(events));
  }

  /// The same for a change that a limit can refuse.
  void admit(Function<Events, CompletionStage<Boolean>> change) throws InterruptedException {
    if (!LoopCalls.await(loop, () -> change.apply(events))) {
      throw new EventRefusal(429, "a limit on the number of alerts is reached; try again later");
    }
  }

  /// Reports an invalid trigger, which its sender will not repeat.
  ///
  /// @param sent the labels that could be read
  void refused(EventSender sender, Labels sent, IllegalArgumentException error) {
    events.refusals().add(sender, sent, String.valueOf(error.getMessage()));
  }
}
