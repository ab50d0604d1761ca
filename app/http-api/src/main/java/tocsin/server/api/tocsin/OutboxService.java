package tocsin.server.api.tocsin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.nflog.LogKey;
import tocsin.notify.Destination;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.template.TemplateData;

/// The outbox and receivers, as the API and pages use them. Methods block.
public interface OutboxService {
  Instant now();

  /// The undelivered notifications, oldest first.
  List<Outbox.Entry> outboxEntries() throws InterruptedException;

  /// Retries or discards entries, and returns how many still existed.
  int decide(List<LogKey> outboxEntries, OutboxEntry.State as) throws InterruptedException;

  /// The receivers of the configuration.
  List<Receiver> receivers();

  /// Whom the receivers reach. It is not confined to a scope.
  ReceiverGraph reach();

  /// The receivers that the caller's alerts can be routed to, including those that it shares.
  default List<String> receiverNames() {
    return receivers().stream().map(Receiver::name).toList();
  }

  /// The health and queue of each integration.
  List<Destination> destinations() throws InterruptedException;

  /// Sends a test message to every integration of a receiver; empty when there is no such receiver.
  Optional<List<Tested>> test(String receiver) throws InterruptedException;

  /// Whether [#test] may be used for a receiver that [#receivers] lists.
  default boolean isTestable(String receiver) {
    return true;
  }

  /// The result of a test notification.
  record Tested(IntegrationId place, SendResult delivery, Duration took) {}

  /// The template data of a current group, or of a past group's last notification.
  Optional<TemplateData.Facts> facts(String groupKey) throws InterruptedException;

  /// The keys of a receiver's current and recently notified groups.
  List<String> groups(String receiver) throws InterruptedException;

  /// Renders a template for a group, with the configured templates available; empty for an unknown
  /// group.
  Optional<String> render(String groupKey, String template, boolean html)
      throws InterruptedException, WordingException;

  /// The keys of the current groups of all receivers.
  List<String> currentGroups() throws InterruptedException;

  /// Renders a receiver's messages without sending them. There are none for an unknown group.
  ///
  /// @param groupKey empty for example alerts
  List<Previewed> preview(String receiver, String groupKey) throws InterruptedException;

  /// The message of one integration.
  ///
  /// @param hasLayout false if it could have the built-in layout, and does not
  /// @param replaced which fields of the user's replace parts of the layout
  /// @param problems how it differs from what is configured
  record Previewed(
      IntegrationId place,
      boolean hasLayout,
      Optional<String> replaced,
      Preview message,
      List<String> problems) {}
}
