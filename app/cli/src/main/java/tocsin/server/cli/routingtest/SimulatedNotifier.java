package tocsin.server.cli.routingtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.labels.Quoting;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.promql.eval.Result;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Ticket;
import tocsin.server.cli.routingtest.Scenario.Outage;
import tocsin.server.replay.VirtualPipeline;

/// Stands for all integrations of a receiver. It sends nothing, fails when its test says so, and
/// keeps the pace of the receiver's phone.
final class SimulatedNotifier implements Notifier, FollowUp {
  private static final Duration RINGING = Duration.ofMinutes(1);

  private final Optional<FollowUp> phone;
  private final List<Outage> outages;
  private final VirtualLoop loop;
  private final Instant start;
  private final Consumer<VirtualPipeline.Page> delivered;

  /// The requests that were accepted and will fail. The position is the ID.
  private final List<Queued> queued = new ArrayList<>();

  private record Queued(Instant until, Receipt.State outcome) {}

  /// @param all the outages of all receivers, which count from now
  /// @throws IllegalArgumentException if this receiver cannot fail in one of these ways
  SimulatedNotifier(
      Receiver receiver,
      List<Outage> all,
      VirtualLoop loop,
      Consumer<VirtualPipeline.Page> delivered) {
    List<FollowUp> reporting =
        receiver.integrations().stream()
            .flatMap(each -> each.followUp().stream())
            .filter(each -> !(each instanceof Alarm))
            .toList();
    this.phone =
        reporting.size() == receiver.integrations().size()
            ? reporting.stream().min(Comparator.comparing(FollowUp::gap))
            : Optional.empty();
    this.outages = all.stream().filter(each -> each.receiver().equals(receiver.name())).toList();
    this.loop = loop;
    this.start = loop.now();
    this.delivered = delivered;
    if (phone.isEmpty()
        && outages.stream()
            .map(Outage::kind)
            .anyMatch(Set.of(Outage.Kind.NOT_ANSWERED, Outage.Kind.NOT_DELIVERED)::contains)) {
      throw new IllegalArgumentException(
          "input_failures: not-answered and not-delivered need a receiver that has only"
              + " twilio_configs, unlike "
              + Quoting.quote(receiver.name()));
    }
  }

  @Override
  public SendResult send(SendRequest request) {
    Duration time = Duration.between(start, loop.now());
    Optional<Outage> outage =
        outages.stream().filter(each -> each.period().contains(time)).findFirst();
    if (outage.isEmpty()) {
      delivered.accept(new VirtualPipeline.Page(loop.now(), "any", request));
      return new SendResult.Delivered(Map.of(), "");
    }
    return switch (outage.get().kind()) {
      case REJECTED -> new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "simulated");
      case UNAVAILABLE ->
          new SendResult.Retryable(
              Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "simulated");
      case NOT_ANSWERED -> queue(RINGING, Receipt.State.NOT_ANSWERED);
      case NOT_DELIVERED -> queue(Duration.ZERO, Receipt.State.NOT_DELIVERED);
    };
  }

  private SendResult queue(Duration delay, Receipt.State outcome) {
    var ticket = new Ticket(String.valueOf(queued.size()), "");
    queued.add(new Queued(loop.now().plus(delay), outcome));
    return new SendResult.Delivered(Map.of(), "").withTicket(ticket);
  }

  @Override
  public Result poll(String id) {
    Queued request = queued.get(Integer.parseInt(id));
    return loop.now().isBefore(request.until())
        ? new Pending()
        : new Ended(request.outcome(), "simulated");
  }

  @Override
  public Duration lifetime() {
    return RINGING.multipliedBy(2);
  }

  @Override
  public Optional<String> phone() {
    return phone.flatMap(FollowUp::phone);
  }

  @Override
  public Duration gap() {
    return phone.map(FollowUp::gap).orElse(Duration.ZERO);
  }

  @Override
  public Optional<FollowUp> followUp() {
    return Optional.of(this);
  }
}
