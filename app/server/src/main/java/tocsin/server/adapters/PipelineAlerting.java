package tocsin.server.adapters;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alert.AlertOrder;
import tocsin.labels.Fingerprint;
import tocsin.labels.FingerprintMap;
import tocsin.labels.LabelOrder;
import tocsin.labels.Labels;
import tocsin.loop.Slices;
import tocsin.notify.Receiver;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.StateFilter;
import tocsin.pipeline.Views;
import tocsin.reason.Reason;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.environment.Telemetry;
import tocsin.server.http.ListingMemory;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.member.services.BatchedList;
import tocsin.server.member.services.BatchedReader;
import tocsin.silence.Silence;
import tocsin.silence.SilenceRequest;
import tocsin.silence.Silences;

/// Implements the Alertmanager API on the pipeline's loop.
public final class PipelineAlerting implements Alerting {
  /// Alerts per loop task, which then takes a few milliseconds.
  private static final int BATCH_SIZE = 1_000;

  private static final int LARGE_GROUP = 100;

  /// An alert in the lists that are built for one response.
  private static final long LISTED_BYTES = 64;

  private static final Comparator<Views.GroupStand> BY_LABELS =
      Comparator.<Views.GroupStand, Labels>comparing(
              listed -> listed.group().labels(), LabelOrder.UPSTREAM)
          .thenComparing(listed -> listed.group().route().receiver());

  private final PipelinePart part;
  private final Telemetry telemetry;

  /// Wraps a pipeline.
  public PipelineAlerting(PipelinePart part, Telemetry telemetry) {
    this.telemetry = telemetry;
    this.part = part;
  }

  private <T> T ask(Function<AlertPipeline, T> question) throws InterruptedException {
    return LoopCalls.await(part.loop().ask(() -> question.apply(part.pipeline())));
  }

  private <T> T order(Function<AlertPipeline, CompletionStage<T>> order)
      throws InterruptedException {
    return LoopCalls.await(ordered(order));
  }

  private <T> CompletableFuture<T> ordered(Function<AlertPipeline, CompletionStage<T>> order) {
    return part.loop().ask(() -> order.apply(part.pipeline())).thenCompose(Function.identity());
  }

  @Override
  public Instant now() {
    return part.loop().now();
  }

  @Override
  public Duration resolveTimeout() {
    return part.config().pipeline().resolveTimeout();
  }

  @Override
  public int put(List<Alert> alerts) throws InterruptedException {
    return LoopCalls.await(telemetry.ingest(alerts, () -> putting(alerts)));
  }

  @Override
  public void rejected(Reason reason, Labels alert, String message) {
    part.rejectedAlerts().add(reason, alert, message);
    if (reason == Reason.ALERT_TOO_LARGE) {
      part.pipeline().overLimit().add(alert, message, part.loop().now());
    }
  }

  private CompletableFuture<Integer> putting(List<Alert> alerts) {
    return ordered(pipeline -> pipeline.put(alerts));
  }

  @Override
  public BatchedList<AlertView> alerts(AlertFilter filter) throws InterruptedException {
    // The scan is bound by cache misses, so each alert is read once, and off the loop.
    List<Alert> all = ask(pipeline -> pipeline.views().candidates(filter.matchers()));
    Instant now = now();
    List<Alert> found = new ArrayList<>();
    for (Alert alert : all) {
      if (filter.labels().test(alert.labels()) && !alert.isResolved(now)) {
        found.add(alert);
      }
    }
    ListingMemory.reserve(LISTED_BYTES * found.size());
    List<Alert> candidates = byFingerprint(receivedBy(found, filter.receivers()));
    StateFilter states = states(filter);
    return new BatchedReader<>(
        part.loop(),
        inBatches(candidates, _ -> 1),
        some -> part.pipeline().views().of(some, states),
        PipelineAlerting::view);
  }

  private static StateFilter states(AlertFilter filter) {
    return new StateFilter(filter.active(), filter.silenced(), filter.inhibited(), filter.muted());
  }

  /// Filters alerts by receiver. Skips the loop if all receivers match.
  private List<Alert> receivedBy(List<Alert> alerts, Predicate<ReceiverView> receivers)
      throws InterruptedException {
    List<ReceiverView> all = receivers();
    Set<String> passing =
        all.stream()
            .filter(receivers)
            .map(ReceiverView::name)
            .collect(Collectors.toUnmodifiableSet());
    if (passing.size() == all.size()) {
      return alerts;
    }
    return new BatchedReader<>(
            part.loop(),
            inBatches(alerts, _ -> 1),
            some -> part.pipeline().views().receivedBy(some, passing),
            Function.identity())
        .rest();
  }

  /// An alert with its sort key. Reading the key in each comparison would dominate the cost.
  private record Keyed(long bits, Alert alert) {}

  private static List<Alert> byFingerprint(List<Alert> alerts) {
    var keyed = new ArrayList<Keyed>(alerts.size());
    alerts.forEach(alert -> keyed.add(new Keyed(alert.labels().fingerprintBits(), alert)));
    keyed.sort((a, b) -> Long.compareUnsigned(a.bits(), b.bits()));
    var sorted = new ArrayList<Alert>(alerts.size());
    keyed.forEach(each -> sorted.add(each.alert()));
    return sorted;
  }

  /// Splits a list into batches for one loop task each.
  ///
  /// @param weight the number of alerts in an element
  private static <T> List<List<T>> inBatches(List<T> all, ToIntFunction<T> weight) {
    var cut = new ArrayList<List<T>>();
    int from = 0;
    int alerts = 0;
    for (int to = 1; to <= all.size(); to++) {
      alerts += weight.applyAsInt(all.get(to - 1));
      if (alerts >= BATCH_SIZE || to == all.size()) {
        cut.add(all.subList(from, to));
        from = to;
        alerts = 0;
      }
    }
    return cut;
  }

  private static AlertView view(tocsin.pipeline.AlertView alert) {
    return new AlertView(alert.alert(), view(alert.status()), alert.receivers());
  }

  private static Status view(AlertStatus status) {
    return status.state() == AlertStatus.State.ACTIVE
        ? Status.ACTIVE
        : new Status(
            status.state().word(),
            status.inhibitedBy().stream().map(Fingerprint::toString).toList(),
            status.mutedBy(),
            status.silencedBy());
  }

  @Override
  public BatchedList<GroupView> groups(AlertFilter filter) throws InterruptedException {
    Instant now = now();
    List<Views.GroupStand> found = new ArrayList<>();
    for (Views.GroupStand listed :
        ask(pipeline ->
            pipeline
                .views()
                .groups(receiver -> filter.receivers().test(view(receiver)), filter.matchers()))) {
      Views.GroupStand passing = listed.with(passing(listed, filter, now));
      if (!passing.group().alerts().isEmpty()) {
        found.add(passing);
      }
    }
    FingerprintMap<List<String>> holders = Views.holders(found);
    found.sort(BY_LABELS);
    StateFilter states = states(filter);
    // A group is read in one task, so what mutes the alerts of large ones must be cached by
    // then.
    List<Alert> ofLargeGroups =
        found.stream()
            .map(listed -> listed.group().alerts())
            .filter(alerts -> alerts.size() > LARGE_GROUP)
            .flatMap(List::stream)
            .toList();
    order(pipeline ->
        Slices.inParts(part.loop(), ofLargeGroups, some -> pipeline.views().of(some, states)));
    return new BatchedReader<>(
        part.loop(),
        inBatches(found, listed -> 1 + listed.group().alerts().size()),
        some ->
            some.stream()
                .map(listed -> part.pipeline().views().of(listed, holders, states))
                .filter(group -> !group.alerts().isEmpty())
                .toList(),
        PipelineAlerting::view);
  }

  private static List<Alert> passing(Views.GroupStand listed, AlertFilter filter, Instant now) {
    var passing = new ArrayList<Alert>();
    for (Alert alert : listed.group().alerts()) {
      if (filter.labels().test(alert.labels()) && !alert.isResolved(now)) {
        passing.add(alert);
      }
    }
    ListingMemory.reserve(LISTED_BYTES * passing.size());
    return AlertOrder.sorted(passing);
  }

  private static GroupView view(tocsin.pipeline.GroupView group) {
    return new GroupView(
        group.labels(),
        group.receiver(),
        group.routeLabels(),
        group.alerts().stream().map(PipelineAlerting::view).toList());
  }

  private static ReceiverView view(Receiver receiver) {
    return new ReceiverView(receiver.name(), receiver.labels());
  }

  @Override
  public List<SilenceView> silences() throws InterruptedException {
    Instant now = now();
    return ask(
        pipeline -> pipeline.silences().all().stream().map(each -> view(each, now)).toList());
  }

  @Override
  public Optional<SilenceView> silence(String id) throws InterruptedException {
    Instant now = now();
    return ask(pipeline -> pipeline.silences().get(id).map(each -> view(each, now)));
  }

  private static SilenceView view(Silence silence, Instant now) {
    return new SilenceView(
        silence.id(),
        silence.state(now).word(),
        silence.matchers(),
        silence.startsAt(),
        silence.endsAt(),
        silence.updatedAt(),
        silence.createdBy(),
        silence.comment(),
        silence.annotations());
  }

  @Override
  public SilenceAnswer putSilence(PostedSilence posted) throws InterruptedException {
    var request =
        new SilenceRequest(
            posted.id(),
            posted.matchers(),
            posted.startsAt(),
            posted.endsAt(),
            posted.createdBy(),
            posted.comment(),
            posted.annotations());
    return switch (order(pipeline -> store(pipeline.silences(), request, posted.user()))) {
      case tocsin.silence.SilenceAnswer.Stored(var id) -> new SilenceAnswer.Stored(id);
      case tocsin.silence.SilenceAnswer.Unknown() -> new SilenceAnswer.Unknown();
      case tocsin.silence.SilenceAnswer.Invalid(var why) -> new SilenceAnswer.Invalid(why);
    };
  }

  @Override
  public boolean expireSilence(String id, String user) throws InterruptedException {
    return order(pipeline -> expire(pipeline.silences(), id, user));
  }

  private CompletionStage<tocsin.silence.SilenceAnswer> store(
      Silences silences, SilenceRequest request, String user) {
    Optional<Silence> before = request.id().flatMap(silences::get);
    return silences
        .put(request, user)
        .thenApply(answer -> {
          if (answer instanceof tocsin.silence.SilenceAnswer.Stored(var id)) {
            // An edit either updates the silence, or expires it and creates another.
            telemetry.silenceChanged(before, request.id().flatMap(silences::get));
            if (!request.id().equals(Optional.of(id))) {
              telemetry.silenceChanged(Optional.empty(), silences.get(id));
            }
          }
          return answer;
        });
  }

  private CompletionStage<Boolean> expire(Silences silences, String id, String user) {
    Optional<Silence> before = silences.get(id);
    return silences
        .expire(id, user)
        .thenApply(known -> {
          telemetry.silenceChanged(before, silences.get(id));
          return known;
        });
  }

  @Override
  public List<ReceiverView> receivers() {
    return part.config().pipeline().receivers().stream().map(PipelineAlerting::view).toList();
  }

  @Override
  public String configuration() {
    return part.config().printed();
  }
}
