package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.OutboxMetrics;
import tocsin.outbox.Permit;
import tocsin.receipt.Ticket;

/// Runs notifiers off the loop, and reports each result to the destination's queue and the
/// deliveries.
record SendExecutor(
    EventLoop loop,
    Executor threads,
    Mailbox mailbox,
    NotifyMetrics metrics,
    OutboxMetrics outboxMetrics,
    Tickets tickets) {
  private static final Logger LOG = LoggerFactory.getLogger(SendExecutor.class);
  private static final SendResult TOO_MANY_SENDS =
      new SendResult.Retryable(
          Duration.ZERO, SendResult.FailureReason.OTHER, "too many concurrent sends");

  /// Takes the requests whose outcome will be known later.
  interface Tickets {
    void accepted(IntegrationId place, Ticket ticket, List<Notification> parts, Instant at);
  }

  /// One delivery's part of a request.
  ///
  /// @param recipients empty unless it goes only to those that were deferred
  /// @param target the rendered target, if it is templated
  /// @param current the integration at any later time, which a reload may have changed
  record Part(
      Notification notification,
      SendContext context,
      List<String> recipients,
      Optional<String> target,
      Supplier<Integration> current,
      Consumer<SendResult> done) {}

  /// A permit for the deliveries of one request, of which a digest has several. Each of them either
  /// joins or withdraws. The permit is then returned exactly once.
  final class SharedPermit {
    private final DestinationState destination;
    private final Permit permit;
    private final List<Part> parts = new ArrayList<>(1);
    private int undecided;

    private SharedPermit(DestinationState destination, Permit permit, int deliveries) {
      this.destination = destination;
      this.permit = permit;
      this.undecided = deliveries;
    }

    void join(Part part) {
      parts.add(part);
      decided();
    }

    /// Whether several deliveries have joined.
    boolean isDigest() {
      return parts.size() > 1;
    }

    void withdraw() {
      decided();
    }

    private void decided() {
      if (--undecided > 0) {
        return;
      }
      if (parts.isEmpty()) {
        destination.unused(permit);
      } else {
        send(this);
      }
    }
  }

  SharedPermit share(DestinationState destination, Permit permit, int deliveries) {
    return new SharedPermit(destination, permit, deliveries);
  }

  private void send(SharedPermit request) {
    List<Part> parts = List.copyOf(request.parts);
    Integration integration = request.parts.getFirst().current().get();
    Instant now = loop.now();
    long start = loop.monotonicNanos();

    Consumer<SendResult> finish =
        result ->
            mailbox.execute(() -> {
              if (result instanceof SendResult.Delivered delivered) {
                IntegrationId place = request.destination.place();
                delivered
                    .ticket()
                    .ifPresent(
                        ticket -> tickets.accepted(place, ticket, notifications(parts), now));
              }
              var took = Duration.ofNanos(loop.monotonicNanos() - start);
              finish(request, integration, result, took);
            });
    try {
      threads.execute(() -> {
        SendResult result = call(integration.notifier(), parts, now);
        loop.executeUnbounded(() -> finish.accept(result));
      });
    } catch (RejectedExecutionException e) {
      finish.accept(TOO_MANY_SENDS);
    }
  }

  private static SendResult call(Notifier notifier, List<Part> parts, Instant now) {
    try {
      return notifier.send(request(parts, now));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new SendResult.Retryable(
          Duration.ZERO, SendResult.FailureReason.CONTEXT_CANCELED, "context canceled", true);
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      return internalError(parts.getFirst().notification().receiver(), e);
    }
  }

  private static SendRequest request(List<Part> parts, Instant now) {
    SendContext context = SendContext.of(parts.stream().map(Part::context).toList());
    return new SendRequest(payload(parts, now), context, recipients(parts), Map.of());
  }

  private static Notification payload(List<Part> parts, Instant now) {
    return parts.size() == 1
        ? parts.getFirst().notification()
        : Payloads.digest(notifications(parts), now);
  }

  private static List<Notification> notifications(List<Part> parts) {
    return parts.stream().map(Part::notification).toList();
  }

  private static List<String> recipients(List<Part> parts) {
    return parts.size() == 1 ? parts.getFirst().recipients() : List.of();
  }

  /// The result of an attempt that threw. Without one, it would hold its permit and lease forever.
  static SendResult internalError(String receiver, Throwable cause) {
    LOG.atError().addKeyValue("receiver", receiver).log("Notifier failed", cause);
    return new SendResult.Refused(
        SendResult.FailureReason.OTHER, "internal error: " + cause.getClass().getSimpleName());
  }

  private void finish(SharedPermit request, Integration used, SendResult response, Duration took) {

    List<Part> parts = request.parts;
    IntegrationId place = request.destination.place();
    Part first = parts.getFirst();
    SendResult result =
        used.settings() == first.current().get().settings()
            ? response
            : ofReplacedDestination(response);

    if (parts.size() > 1 && result instanceof SendResult.Delivered delivered) {
      outboxMetrics.digested(place, parts.size());
      SendResult.Delivered digest = delivered.withReply("in a digest: " + delivered.reply());
      for (Part part : parts) {
        // A group's next notification continues its own thread, not the digest's.
        part.done().accept(digest.withReceiverData(part.notification().receiverData()));
      }
    } else {
      parts.forEach(part -> part.done().accept(result));
    }
    if (recipients(parts).isEmpty()) {
      metrics.attempted(
          used.name(), place.receiver(), took, result instanceof SendResult.Delivered);
      request.destination.attempted(
          request.permit, first.target(), result, took, used.notifier().recordsOnly());
    } else {
      // A full mailbox says nothing about the destination, and must not use up its rate.
      request.destination.unused(request.permit);
    }
  }

  /// A rejection or `Retry-After` from before a reload says nothing about the new destination.
  private static SendResult ofReplacedDestination(SendResult response) {
    return response instanceof SendResult.Delivered
        ? response
        : new SendResult.Retryable(
            Duration.ZERO,
            SendResult.FailureReason.OTHER,
            "the integration was reconfigured during the attempt",
            response instanceof SendResult.Retryable later && later.inDoubt());
  }
}
