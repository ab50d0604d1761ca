package tocsin.receipt;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.outbox.IntegrationId;
import tocsin.reason.Reason;

/// A request that a provider has accepted, and what became of it.
///
/// @param sender the member that made it
/// @param at when it was made
/// @param groups the firing alerts, by group key
/// @param newestStart the latest start of these alerts, which tells them from later occurrences
/// @param text describes the state; empty while it is open
public record Receipt(
    IntegrationId place,
    Ticket ticket,
    String sender,
    Instant at,
    Map<String, Set<Fingerprint>> groups,
    Instant newestStart,
    State state,
    String text) {

  /// Of two states, the later one in this list wins. The order is stored.
  public enum State {
    /// There is no outcome yet.
    OPEN,
    /// The provider reported none in time.
    UNKNOWN,
    /// The alarm was stopped, because its alerts needed no more attention.
    CANCELLED,
    /// The call was answered, or the message reached the phone.
    REACHED,
    /// The message did not reach the phone, or the call could not be made.
    NOT_DELIVERED,
    /// The phone rang in vain.
    NOT_ANSWERED,
    /// The recipient acknowledged the alerts.
    ACKNOWLEDGED;

    /// The name in metrics.
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Why nobody was reached, if that is known.
    public Optional<Reason> failure() {
      return switch (this) {
        case NOT_DELIVERED -> Optional.of(Reason.NOT_DELIVERED);
        case NOT_ANSWERED -> Optional.of(Reason.NOT_ANSWERED);
        case OPEN, UNKNOWN, CANCELLED, REACHED, ACKNOWLEDGED -> Optional.empty();
      };
    }
  }

  public Receipt {
    groups = Map.copyOf(groups);
  }

  /// The key in the map. A team can choose its provider, and so the IDs, but not the place.
  public String key() {
    return place + " " + ticket.id();
  }

  /// The delivery of one of its groups.
  public LogKey logKey(String group) {
    return new LogKey(group, place.receiver(), place.integration(), place.index());
  }

  /// The alerts of all groups.
  public List<Fingerprint> alerts() {
    return groups.values().stream().flatMap(Set::stream).distinct().sorted().toList();
  }

  Receipt with(FollowUp.Ended outcome) {
    return new Receipt(
        place, ticket, sender, at, groups, newestStart, outcome.state(), outcome.text());
  }
}
