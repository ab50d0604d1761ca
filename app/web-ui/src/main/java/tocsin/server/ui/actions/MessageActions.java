package tocsin.server.ui.actions;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.integration.AlertReference;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.PagesByHand;
import tocsin.routing.Route;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AlertFilter;
import tocsin.server.member.services.Services;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AckResult;
import tocsin.server.ui.silences.SilencePlan;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;

/// Acknowledges or silences the alerts of a message. Its methods return when the change is durable.
///
/// @param scope what it acts on; empty for everything
public record MessageActions(Services services, Optional<Scope> scope) {
  static final String PAGES_ARE_NOT_SILENCED =
      "A silence does not stop a page that a person has sent. Acknowledge it to answer.";

  /// A request that is repeated within this time updates its silences instead of adding more.
  private static final Duration REPEAT_WINDOW = Duration.ofMinutes(5);

  /// Actions that are not confined yet.
  public MessageActions(Services services) {
    this(services, Optional.empty());
  }

  MessageActions within(Optional<Scope> other) {
    return new MessageActions(services, other);
  }

  /// The open or answered pages by hand that a message was sent for.
  Stream<PagesByHand.Sent> pages(AlertReference selector) throws InterruptedException {
    return selector instanceof AlertReference.Listed listed
        ? services.pages().recent(scope).stream()
            .filter(page -> listed.alerts().contains(page.alert()))
        : Stream.empty();
  }

  private static String question(PagesByHand.Sent page) {
    return page.by() + " paged " + page.receiver() + ": " + page.note();
  }

  /// For the user, if no alert is left to act on.
  String notFiring(AlertReference selector) throws InterruptedException {
    Optional<PagesByHand.Sent> answered =
        pages(selector).filter(page -> !page.answeredBy().isEmpty()).findFirst();
    if (answered.isPresent()) {
      PagesByHand.Sent page = answered.get();
      return "%s\n%s has answered%s"
          .formatted(
              question(page),
              page.answeredBy(),
              page.answer().isEmpty() ? "." : ": " + page.answer());
    }
    if (!newer(selector).isEmpty()) {
      return "The incident of this message has ended, and a new one is firing. It was left"
          + " alone.";
    }
    return scope
        .map(own -> "No alert of this message is firing in the scope " + own + ".")
        .orElse("The alerts of this message are no longer firing.");
  }

  record Request(AlertReference alerts, String author, String comment, Duration duration) {}

  /// @param summary such as `2 alerts silenced`
  record Result(String summary, Instant until) {}

  /// The action is not possible. The message is for the user.
  static final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    RejectedException(String message) {
      super(message);
    }
  }

  /// The selected alerts that still fire.
  List<Labels> firing(AlertReference selector) throws InterruptedException {
    return matching(selector)
        .filter(view -> selector.coversStart(view.alert().startsAt()))
        .map(view -> view.alert().labels())
        .sorted()
        .toList();
  }

  /// The matching alerts that have started since the message.
  List<Labels> newer(AlertReference selector) throws InterruptedException {
    return matching(selector)
        .map(AlertView::alert)
        .filter(alert -> !selector.coversStart(alert.startsAt()))
        .map(Alert::labels)
        .sorted()
        .toList();
  }

  /// What colleagues have done about the matching alerts, by alert.
  Map<Fingerprint, String> handling(AlertReference selector) throws InterruptedException {
    var notes = new HashMap<Fingerprint, String>();
    pages(selector).forEach(page -> notes.put(page.alert(), question(page)));
    matching(selector)
        .filter(view -> !view.status().silencedBy().isEmpty())
        .forEach(view -> notes.put(view.alert().fingerprint(), "It is silenced already."));
    AckResult.byAlert(services.acks(), scope)
        .forEach((alert, held) ->
            notes.merge(
                alert, AckResult.holder(held), (silenced, holder) -> silenced + " " + holder));
    return notes;
  }

  private Stream<AlertView> matching(AlertReference selector) throws InterruptedException {
    Route root = services.routing().root();
    return find(labels -> selector.matches(labels, root));
  }

  private Stream<AlertView> find(Predicate<Labels> wanted) throws InterruptedException {
    return services.alerts().alerts(scope, AlertFilter.of(wanted)).rest().stream();
  }

  Result acknowledge(Request request) throws RejectedException, InterruptedException {
    var ack = new AckService.AckRequest(request.author(), request.comment(), request.duration());
    List<Fingerprint> alerts = firing(request.alerts()).stream().map(Labels::fingerprint).toList();
    AckResult result = AckResult.taking(services.acks(), scope, alerts, ack);
    if (result.isEmpty()) {
      throw new RejectedException(notFiring(request.alerts()));
    }
    if (result.added().isEmpty()) {
      throw new RejectedException(result.sentence());
    }
    return new Result(
        count(result.added().size()) + " acknowledged", result.added().getFirst().by().until());
  }

  Result silence(Request request) throws RejectedException, InterruptedException {
    List<Labels> alerts = firing(request.alerts());
    if (alerts.isEmpty()) {
      throw new RejectedException(notFiring(request.alerts()));
    }
    if (alerts.stream().anyMatch(DirectAlerts::isPage)) {
      throw new RejectedException(PAGES_ARE_NOT_SILENCED);
    }
    List<List<Matcher>> plan = plan(alerts);
    List<SilenceView> recent =
        services.silences().list(scope).stream()
            .filter(silence -> isRepeatedBy(silence, request))
            .toList();
    Instant now = services.silences().now();
    Instant until = now.plus(request.duration());
    int stored = 0;
    for (List<Matcher> matchers : plan) {
      Optional<SilenceView> existing =
          recent.stream()
              .filter(silence -> Set.copyOf(silence.matchers()).equals(Set.copyOf(matchers)))
              .findFirst();
      // The duration counts from the first request, which keeps it within a policy's maximum.
      until = existing.map(SilenceView::startsAt).orElse(now).plus(request.duration());
      var silence =
          new SilenceRequest(
              existing.map(SilenceView::id),
              matchers,
              existing.map(SilenceView::startsAt),
              until,
              request.author(),
              request.comment(),
              Map.of());
      if (services.silences().put(scope, silence, "")
          instanceof SilenceAnswer.Invalid(String reason)) {
        throw new RejectedException(
            (stored == 0
                    ? "Nothing was silenced: "
                    : "Only %d of %d silences were created: ".formatted(stored, plan.size()))
                + reason);
      }
      stored++;
    }
    return new Result(count(alerts.size()) + " silenced", until);
  }

  private List<List<Matcher>> plan(List<Labels> alerts)
      throws RejectedException, InterruptedException {
    Set<String> names =
        alerts.stream().map(alert -> alert.get(Labels.ALERT_NAME)).collect(Collectors.toSet());
    return SilencePlan.cover(
            alerts,
            find(labels -> names.contains(labels.get(Labels.ALERT_NAME)))
                .map(view -> view.alert().labels())
                .toList())
        .orElseThrow(() ->
            new RejectedException(
                "These alerts need too many silences. Create a broader one in the" + " console."));
  }

  private boolean isRepeatedBy(SilenceView silence, Request request) {
    Duration age = Duration.between(silence.startsAt(), services.silences().now());
    return silence.state().equals("active")
        && silence.createdBy().equals(request.author())
        && silence.comment().equals(request.comment())
        && age.compareTo(REPEAT_WINDOW) < 0
        && age.compareTo(request.duration()) < 0;
  }

  static String count(int alerts) {
    return alerts == 1 ? "1 alert" : alerts + " alerts";
  }
}
