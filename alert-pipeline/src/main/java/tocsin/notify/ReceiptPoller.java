package tocsin.notify;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.outbox.IntegrationId;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Receipts;
import tocsin.receipt.Replies;
import tocsin.receipt.Ticket;

/// Follows each open [Receipt] until it has an outcome, and cancels the alarms that are no longer
/// needed. Confined to the pipeline's loop.
///
/// The member that made a request asks its provider. While that member is down, the first of the
/// others does. An integration has one such request in flight, so that one that hangs delays no
/// other.
final class ReceiptPoller {
  private static final Logger LOG = LoggerFactory.getLogger(ReceiptPoller.class);

  private final Receipts receipts;
  private final Replies replies;
  private final RingingAlarms alarms;
  private final MissedCalls missed;
  private final EventLoop loop;
  private final Executor threads;
  private final Peers peers;
  private final TargetResolver targets;

  /// The receipts that wait for a timer, for their turn or for a response.
  private final Set<String> followed = new HashSet<>();

  /// The receipts whose last request failed.
  private final Set<String> failing = new HashSet<>();

  /// The receipts that wait for their turn, for each integration with a request in flight.
  private final Map<IntegrationId, Queue<String>> waiting = new HashMap<>();

  /// A request to a provider.
  private interface Request {
    FollowUp.Result make() throws InterruptedException;
  }

  ReceiptPoller(
      Replies replies,
      RingingAlarms alarms,
      MissedCalls missed,
      SendExecutor sender,
      Peers peers,
      TargetResolver targets) {
    this.receipts = replies.receipts();
    this.replies = replies;
    this.alarms = alarms;
    this.missed = missed;
    this.loop = sender.loop();
    this.threads = sender.threads();
    this.peers = peers;
    this.targets = targets;
  }

  Receipts receipts() {
    return receipts;
  }

  /// Stores the receipt of a request, unless it had no firing alert.
  void accepted(IntegrationId place, Ticket ticket, List<Notification> parts, Instant at) {
    var groups = new HashMap<String, Set<Fingerprint>>();
    Instant newest = Instant.EPOCH;
    for (Notification part : parts) {
      for (Alert alert : part.alerts()) {
        if (!alert.isResolved(part.now())) {
          groups.computeIfAbsent(part.groupKey(), _ -> new HashSet<>()).add(alert.fingerprint());
          newest = alert.startsAt().isAfter(newest) ? alert.startsAt() : newest;
        }
      }
    }
    if (!groups.isEmpty()) {
      receipts.add(
          new Receipt(place, ticket, peers.self(), at, groups, newest, Receipt.State.OPEN, ""));
    }
  }

  /// Starts to follow a receipt, if it is open.
  void follow(Receipt receipt) {
    if (receipt.state() == Receipt.State.OPEN && followed.add(receipt.key())) {
      checkLater(receipt.key());
    }
  }

  private void checkLater(String key) {
    loop.after(
        FollowUp.INTERVAL,
        () ->
            receipts
                .open(key)
                .ifPresentOrElse(
                    this::check,
                    () -> {
                      followed.remove(key);
                      failing.remove(key);
                    }));
  }

  private void check(Receipt receipt) {
    Queue<String> queue = waiting.get(receipt.place());
    if (queue == null) {
      waiting.put(receipt.place(), new ArrayDeque<>(List.of(receipt.key())));
      next(receipt.place());
    } else {
      queue.add(receipt.key());
    }
  }

  private void next(IntegrationId place) {
    Queue<String> queue = Objects.requireNonNull(waiting.get(place));
    while (!queue.isEmpty()) {
      String key = queue.remove();
      Optional<Request> request = receipts.open(key).filter(this::isOwn).flatMap(this::request);
      if (request.isPresent() && start(place, key, request.get())) {
        return;
      }
      checkLater(key);
    }
    waiting.remove(place);
  }

  private boolean isOwn(Receipt receipt) {
    return peers.live().contains(receipt.sender())
        ? receipt.sender().equals(peers.self())
        : peers.rank(receipt.key()) == 0;
  }

  private Optional<Request> request(Receipt receipt) {
    Optional<FollowUp> found = targets.followUp(receipt.logKey(""));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    FollowUp followUp = found.get();
    String id = receipt.ticket().id();
    if (loop.now().isAfter(receipt.at().plus(followUp.lifetime()))) {
      String text =
          followUp instanceof FollowUp.Alarm
              ? "the alarm has ended"
              : "the provider reported no outcome";
      receipts.end(receipt.key(), new FollowUp.Ended(Receipt.State.UNKNOWN, text));
      return Optional.empty();
    }
    if (followUp instanceof FollowUp.Alarm alarm) {
      if (alarms.mayStop(receipt)) {
        alarms.stopping(receipt);
        return Optional.of(() -> alarm.cancel(id));
      }
      if (!alarm.acknowledges(targets.isPersonal(receipt.place().receiver()))) {
        return Optional.empty();
      }
    }
    return Optional.of(() -> followUp.poll(id));
  }

  /// Returns false if no thread is free.
  private boolean start(IntegrationId place, String key, Request request) {
    try {
      threads.execute(() -> {
        FollowUp.Result result = make(request);
        loop.executeUnbounded(() -> finish(place, key, result));
      });
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }

  private static FollowUp.Result make(Request request) {
    try {
      return request.make();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new FollowUp.Pending();
    } catch (RuntimeException e) {
      return new FollowUp.Failed("internal error: " + e.getClass().getSimpleName());
    }
  }

  private void finish(IntegrationId place, String key, FollowUp.Result result) {
    switch (result) {
      case FollowUp.Pending _ -> failing.remove(key);
      case FollowUp.Failed(String cause) -> {
        if (failing.add(key)) {
          LOG.atWarn()
              .addKeyValue("integration", place)
              .addKeyValue("err", cause)
              .log("Following up a notification failed, will retry");
        }
      }
      case FollowUp.Ended(var state, String comment) when state == Receipt.State.ACKNOWLEDGED ->
          receipts.open(key).ifPresent(receipt -> replies.acknowledge(receipt, comment));
      case FollowUp.Ended outcome -> receipts.end(key, outcome).ifPresent(missed::ended);
    }
    checkLater(key);
    next(place);
  }
}
