package tocsin.server.member.services;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alert.AlertOrder;
import tocsin.labels.FingerprintMap;
import tocsin.labels.LabelOrder;
import tocsin.labels.Labels;
import tocsin.loop.Slices;
import tocsin.notify.Receiver;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;
import tocsin.pipeline.StateFilter;
import tocsin.pipeline.Views;
import tocsin.server.member.alerts.PipelinePart;

/// Lists the alerts and groups of all teams, in batches that do not hold up the pipeline's loop.
final class AlertListings {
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
  private final LongConsumer memory;

  /// @param memory reserves bytes until the response has been sent
  AlertListings(PipelinePart part, LongConsumer memory) {
    this.part = part;
    this.memory = memory;
  }

  BatchedList<AlertView> alerts(AlertFilter filter) throws InterruptedException {
    // The scan is bound by cache misses, so each alert is read once, and off the loop.
    List<Alert> all = part.read(pipeline -> pipeline.views().candidates(filter.matchers()));
    Instant now = part.loop().now();
    List<Alert> found = new ArrayList<>();
    for (Alert alert : all) {
      if (filter.labels().test(alert.labels()) && !alert.isResolved(now)) {
        found.add(alert);
      }
    }
    memory.accept(LISTED_BYTES * found.size());
    List<Alert> candidates = byFingerprint(receivedBy(found, filter.receivers()));
    StateFilter states = states(filter);
    return new BatchedReader<>(
        part.loop(),
        inBatches(candidates, _ -> 1),
        some -> part.pipeline().views().of(some, states));
  }

  private static StateFilter states(AlertFilter filter) {
    return new StateFilter(filter.active(), filter.silenced(), filter.inhibited(), filter.muted());
  }

  /// Filters alerts by receiver. Skips the loop if all receivers match.
  private List<Alert> receivedBy(List<Alert> alerts, Predicate<Receiver> receivers)
      throws InterruptedException {
    List<Receiver> all = part.config().pipeline().receivers();
    Set<String> passing =
        all.stream().filter(receivers).map(Receiver::name).collect(Collectors.toUnmodifiableSet());
    if (passing.size() == all.size()) {
      return alerts;
    }
    return new BatchedReader<>(
            part.loop(),
            inBatches(alerts, _ -> 1),
            some -> part.pipeline().views().receivedBy(some, passing))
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

  BatchedList<GroupView> groups(AlertFilter filter) throws InterruptedException {
    Instant now = part.loop().now();
    List<Views.GroupStand> found = new ArrayList<>();
    for (Views.GroupStand listed :
        part.read(pipeline -> pipeline.views().groups(filter.receivers(), filter.matchers()))) {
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
    part.write(pipeline ->
        Slices.inParts(part.loop(), ofLargeGroups, some -> pipeline.views().of(some, states)));
    return new BatchedReader<>(
        part.loop(),
        inBatches(found, listed -> 1 + listed.group().alerts().size()),
        some ->
            some.stream()
                .map(listed -> part.pipeline().views().of(listed, holders, states))
                .filter(group -> !group.alerts().isEmpty())
                .toList());
  }

  private List<Alert> passing(Views.GroupStand listed, AlertFilter filter, Instant now) {
    var passing = new ArrayList<Alert>();
    for (Alert alert : listed.group().alerts()) {
      if (filter.labels().test(alert.labels()) && !alert.isResolved(now)) {
        passing.add(alert);
      }
    }
    memory.accept(LISTED_BYTES * passing.size());
    return AlertOrder.sorted(passing);
  }
}
