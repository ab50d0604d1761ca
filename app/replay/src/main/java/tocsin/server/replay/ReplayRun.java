package tocsin.server.replay;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.MDC;
import tocsin.alert.Alert;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.PerSource;
import tocsin.history.EventStore;
import tocsin.history.Occurrence;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.notify.Notification;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ShiftOverride;
import tocsin.pipeline.DeliveryStatus;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.OpaqueSource;
import tocsin.rules.replay.RuleReplay;
import tocsin.server.replay.ReplayReport.Episode;
import tocsin.server.replay.ReplayReport.Notice;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplayReport.PersonPages;
import tocsin.server.replay.ReplayReport.Run;

/// Runs one configuration over stored samples and recorded alerts, in virtual time.
public final class ReplayRun {
  /// The logging context has this key during a run, so that simulated failures stay out of the log.
  public static final String LOG_CONTEXT_KEY = "replay";

  private static final int MAX_LISTED = 20_000;
  private static final long MIN_BYTES = 4 << 20;

  /// Each list of the report may take the replay's memory divided by this.
  private static final int LISTED_DIVISOR = 8;

  private static final Duration MAX_STEP = Duration.ofHours(1);
  private static final Duration MAX_WARM_UP = Duration.ofDays(2);
  static final Duration MAX_OVERTIME = Duration.ofDays(1);

  private final Input input;
  private final Change change;
  private final Side side;
  private final GroupTimeline timeline;
  private final SortedMap<String, SortedMap<LocalDate, Integer>> fired = new TreeMap<>();
  private final SortedMap<String, SortedMap<LocalDate, Pages>> pages = new TreeMap<>();
  private final SortedMap<String, Integer> nights = new TreeMap<>();
  private final SortedMap<String, PersonPages> people = new TreeMap<>();
  private final Map<String, String> peopleByReceiver;
  private final Map<Fingerprint, Episode> firing = new HashMap<>();
  private final List<Episode> episodes = new ArrayList<>();
  private final List<Notice> notices = new ArrayList<>();
  private final FirstPages firstPages;
  private long moreEpisodes;
  private long moreNotices;

  /// The room that is left in each list.
  private long episodeBytes;

  private long noticeBytes;

  /// The data and time range that both sides of a comparison share.
  ///
  /// @param samples the storage of a group; the same instance for the same storage
  /// @param nanos measures the run's duration
  public record Input(
      Function<RuleGroupSpec, SeriesSource> samples,
      Recording recording,
      Instant from,
      Instant to,
      Night night,
      EngineOptions options,
      Engine.Limits limits,
      LongSupplier nanos) {
    /// An input whose groups all read one storage.
    public Input(
        SeriesSource samples,
        Recording recording,
        Instant from,
        Instant to,
        Night night,
        EngineOptions options,
        Engine.Limits limits,
        LongSupplier nanos) {
      this((RuleGroupSpec _) -> samples, recording, from, to, night, options, limits, nanos);
    }

    /// Whether only its storage can evaluate a group.
    boolean isOpaque(RuleGroupSpec group) {
      return samples.apply(group) instanceof OpaqueSource;
    }

    /// The groups whose expressions are parsed here.
    List<RuleGroupSpec> parsed(List<RuleGroupSpec> groups) {
      return groups.stream().filter(group -> !isOpaque(group)).toList();
    }
  }

  /// The configuration to replay.
  ///
  /// @param routing empty to replay only the rules
  /// @param warnings what was skipped when the rules were read
  public record Change(
      List<RuleGroupSpec> groups,
      RuleSettings settings,
      Optional<PipelineConfig> routing,
      OnCallConfig onCall,
      List<ShiftOverride> overrides,
      List<PerSource> perSource,
      List<String> warnings) {
    /// Copies the lists.
    public Change {
      groups = List.copyOf(groups);
      overrides = List.copyOf(overrides);
    }

    /// A configuration without `evaluation.per_source`.
    public Change(
        List<RuleGroupSpec> groups,
        RuleSettings settings,
        Optional<PipelineConfig> routing,
        OnCallConfig onCall,
        List<ShiftOverride> overrides) {
      this(groups, settings, routing, onCall, overrides, List.of(), List.of());
    }

    /// A configuration without schedules.
    public Change(
        List<RuleGroupSpec> groups, RuleSettings settings, Optional<PipelineConfig> routing) {
      this(groups, settings, routing, OnCallConfig.NONE, List.of());
    }

    /// A copy with other rules.
    public Change with(List<RuleGroupSpec> others) {
      return new Change(others, settings, routing, onCall, overrides, perSource, warnings);
    }

    /// A copy with these entries of `evaluation.per_source`.
    public Change withSources(List<PerSource> entries) {
      return new Change(groups, settings, routing, onCall, overrides, entries, warnings);
    }

    /// A copy with these warnings.
    public Change withWarnings(List<String> others) {
      return new Change(groups, settings, routing, onCall, overrides, perSource, others);
    }

    /// How early rules must start to be in the right state when the range begins.
    Duration warmUp() {
      Duration longest =
          groups.stream()
              .flatMap(group -> group.rules().stream())
              .map(rule ->
                  rule instanceof RuleSpec.Alerting alerting
                      ? alerting.holdFor().plus(alerting.keepFiringFor())
                      : Duration.ZERO)
              .max(Comparator.naturalOrder())
              .orElse(Duration.ZERO);
      return Collections.min(List.of(longest.plusMinutes(15), MAX_WARM_UP));
    }
  }

  /// How a run takes part in a comparison.
  ///
  /// @param overtime for how long the alerts that are open at the end go on, so that a page which
  ///   is delayed past the end is not taken for lost. Only first pages count in that time
  /// @param renamed the names under which receivers are reported
  /// @param isBaseline whether it is what ran, and so should give the recorded alerts
  record Side(
      Duration warmUp, Duration overtime, Map<String, String> renamed, boolean isBaseline) {}

  /// @param doubts by rule, why its results say nothing about a change
  /// @param isCut whether later pages did not fit
  record Outcome(Run run, Map<String, Doubt> doubts, boolean isCut) {}

  enum Doubt {
    FAILED,
    PARTIAL,
    POSTED,
    NOT_REPRODUCED,
    NO_SAMPLES;

    String clause() {
      return switch (this) {
        case FAILED -> "which failed";
        case PARTIAL -> "which could be replayed only in part";
        case POSTED -> "whose alerts another server has sent";
        case NOT_REPRODUCED -> "whose recorded alerts the samples do not show";
        case NO_SAMPLES -> "which reads a metric without samples";
      };
    }
  }

  /// Observes a run.
  @FunctionalInterface
  public interface Progress {
    /// Reports the completed fraction.
    ///
    /// @throws InterruptedException to cancel the run
    void at(double done) throws InterruptedException;
  }

  private ReplayRun(Input input, Change change, Side side, GroupTimeline timeline, long listBytes) {
    this.side = side;
    this.timeline = timeline;
    this.episodeBytes = listBytes;
    this.noticeBytes = listBytes;
    this.firstPages = new FirstPages(listBytes);
    this.input = input;
    this.change = change;
    this.peopleByReceiver = change.onCall().peopleByReceiver();
  }

  /// Runs a replay on this thread.
  ///
  /// @throws InterruptedException if `progress` cancels it
  public static Run run(Input input, Change change, Progress progress) throws InterruptedException {
    return run(input, change, new Side(change.warmUp(), Duration.ZERO, Map.of(), false), progress)
        .run();
  }

  static Outcome run(Input input, Change change, Side side, Progress progress)
      throws InterruptedException {
    MemoryPool queries = input.limits().evaluations();
    try (MemoryLease inputMemory = queries.lease();
        MemoryLease ruleMemory = queries.lease();
        var _ = MDC.putCloseable(LOG_CONTEXT_KEY, "true")) {
      var recorded =
          new RecordedInput(
              input.recording(), input.from().minus(MAX_WARM_UP), input.to(), queries, inputMemory);
      GroupTimeline timeline =
          GroupTimeline.of(input, change, input.from().minus(side.warmUp()), progress);
      ReplayCost.reserveRules(timeline.all(), input, inputMemory);
      // Rules get a budget of their own, so that closing the lease releases everything.
      ruleMemory.grow(Math.max(MIN_BYTES, queries.available() / 3 * 2));
      var own = new MemoryBudget(ruleMemory.size(), Map.of());
      return new ReplayRun(input, change, side, timeline, own.total() / LISTED_DIVISOR)
          .run(
              recorded,
              progress,
              input
                  .limits()
                  .withMemory(own.pool(MemoryUse.RULE_EVALUATION), own.pool(MemoryUse.CACHES)));
    }
  }

  private Outcome run(RecordedInput recorded, Progress progress, Engine.Limits limits)
      throws InterruptedException {
    long began = input.nanos().getAsLong();
    var loop = new VirtualLoop(input.from().minus(MAX_WARM_UP));
    Optional<VirtualPipeline> pipeline =
        change.routing().map(config -> new VirtualPipeline(loop, config, this::notified));

    pipeline.ifPresent(target -> target.use(change.onCall(), change.overrides()));
    pipeline.ifPresent(target -> firstPages.watch(target.pipeline(), loop::now));
    pipeline.ifPresent(target -> recorded.schedule(loop, target));
    Instant rulesStart = input.from().minus(side.warmUp());
    advance(loop, rulesStart, progress);
    var dependencies =
        new RuleReplay.Dependencies(
            new MemorySeries(),
            timeline.all(),
            change.settings(),
            input.options(),
            limits,
            RuleTemplates::new);
    var rules =
        new RuleReplay(
            loop,
            dependencies,
            timeline.attributed(input.samples()),
            timeline.at(rulesStart),
            input.to(),
            alerts -> {
              alerts.forEach(alert -> track(alert, loop.now()));
              pipeline.ifPresent(target -> target.put(input.recording().relabel().apply(alerts)));
            });
    RuleFailures failures = evaluate(rules, rulesStart, progress);
    if (pipeline.isPresent() && side.overtime().isPositive()) {
      keepOpen(rules, loop, pipeline.get());
      advance(loop, input.to().plus(side.overtime()), progress);
    }
    return result(recorded, failures, began);
  }

  private void advance(VirtualLoop loop, Instant to, Progress progress)
      throws InterruptedException {
    while (loop.now().isBefore(to)) {
      loop.advanceTo(Collections.min(List.of(loop.now().plus(MAX_STEP), to)));
      progress.at(doneAt(loop.now()));
    }
  }

  /// The completed fraction of the warm-up, the range and the overtime.
  private double doneAt(Instant at) {
    Instant start = input.from().minus(side.warmUp());
    double whole = (double) Duration.between(start, input.to().plus(side.overtime())).toMillis();
    return Math.max(0, (double) Duration.between(start, at).toMillis() / whole);
  }

  /// Stops the rules. Their firing alerts go on, and their pending ones fire when they are due.
  private void keepOpen(RuleReplay rules, VirtualLoop loop, VirtualPipeline pipeline) {
    Instant end = input.to().plus(MAX_OVERTIME);
    List<RuleGroupView> groups = rules.groups();
    rules.use(List.of());
    for (RuleGroupView.RuleView rule :
        groups.stream().flatMap(group -> group.rules().stream()).toList()) {
      for (RuleAlert alert : rule.alerts()) {
        Instant start =
            switch (alert.state().orElse(null)) {
              case AlertState.Firing state -> state.firedAt();
              case AlertState.Pending state ->
                  state.activeAt().plus(((RuleSpec.Alerting) rule.spec()).holdFor());
              case null, default -> end;
            };
        if (start.isBefore(end)) {
          Instant at = Comparators.max(start, loop.now());
          var open = new Alert(alert.labels(), Labels.EMPTY, start, end, at, "", false);
          loop.after(
              Duration.between(loop.now(), at),
              () -> pipeline.put(input.recording().relabel().apply(List.of(open))));
        }
      }
    }
  }

  private RuleFailures evaluate(RuleReplay rules, Instant start, Progress progress)
      throws InterruptedException {
    var failures = new RuleFailures(input.from());
    Duration step =
        timeline.all().stream()
            .map(group ->
                group
                    .interval()
                    .orElse(change.settings().interval())
                    .multipliedBy(RuleFailures.EVALUATIONS_BETWEEN_CHECKS))
            .min(Comparator.naturalOrder())
            .orElse(MAX_STEP);
    for (Instant at = start; at.isBefore(input.to()); ) {
      Optional<Instant> changes = timeline.changeAfter(at);
      // A replay can be cancelled only between steps.
      Duration costly = timeline.costlyInterval(at).orElse(step);
      at = Collections.min(List.of(at.plus(step), at.plus(costly), changes.orElse(input.to())));
      rules.advanceTo(at);
      failures.check(rules.groups(), at);
      if (changes.equals(Optional.of(at))) {
        replaceGroups(rules, at);
      }
      progress.at(doneAt(at));
    }
    return failures;
  }

  /// The alerts of a removed group are never resolved, but expire.
  private void replaceGroups(RuleReplay rules, Instant at) {
    var kept = new HashSet<>(timeline.at(at));
    rules.groups().stream()
        .filter(group -> !kept.contains(group.spec()))
        .flatMap(group -> group.rules().stream())
        .flatMap(rule -> rule.alerts().stream())
        .forEach(alert -> end(alert.labels().fingerprint(), at));
    rules.use(timeline.at(at));
  }

  private static LocalDate day(Instant at) {
    return LocalDate.ofInstant(at, ZoneOffset.UTC);
  }

  private void track(Alert alert, Instant now) {
    if (!alert.isResolved(now)) {
      firing.putIfAbsent(
          alert.fingerprint(),
          new Episode(alert.name(), alert.labels(), alert.startsAt(), Optional.empty()));
      return;
    }
    end(alert.fingerprint(), now);
  }

  private void end(Fingerprint alert, Instant now) {
    Episode open = firing.remove(alert);
    if (open != null) {
      count(new Episode(open.name(), open.labels(), open.start(), Optional.of(now)));
    }
  }

  private void count(Episode episode) {
    if (episode.end().filter(input.from()::isAfter).isPresent()) {
      return;
    }
    if (!episode.start().isBefore(input.from())) {
      fired
          .computeIfAbsent(episode.name(), _ -> new TreeMap<>())
          .merge(day(episode.start()), 1, Integer::sum);
    }
    episodeBytes -= ReplayCost.ofItem(episode.labels());
    if (episodes.size() < MAX_LISTED && episodeBytes >= 0) {
      episodes.add(episode);
    } else {
      moreEpisodes++;
    }
  }

  private void notified(VirtualPipeline.Page page) {
    Notification sent = page.notification();
    String receiver = side.renamed().getOrDefault(sent.receiver(), sent.receiver());
    String person = peopleByReceiver.getOrDefault(sent.receiver(), "");
    firstPages.notified(sent, receiver, person, page.at());
    if (page.at().isBefore(input.from()) || page.at().isAfter(input.to())) {
      return;
    }
    pages
        .computeIfAbsent(receiver, _ -> new TreeMap<>())
        .merge(day(page.at()), sent.isFiring() ? new Pages(1, 0) : new Pages(0, 1), Pages::plus);
    if (sent.isFiring() && input.night().has(page.at())) {
      nights.merge(receiver, 1, Integer::sum);
    }
    if (sent.isFiring() && !person.isEmpty()) {
      people.merge(
          person, new PersonPages(1, input.night().has(page.at()) ? 1 : 0), PersonPages::plus);
    }
    noticeBytes -= ReplayCost.ofItem(sent.groupLabels());
    if (notices.size() < MAX_LISTED && noticeBytes >= 0) {
      notices.add(
          new Notice(
              page.at(),
              receiver,
              page.integration(),
              sent.groupLabels(),
              sent.isFiring(),
              sent.reason(),
              sent.alerts().size()));
    } else {
      moreNotices++;
    }
  }

  private Outcome result(RecordedInput recorded, RuleFailures failures, long began) {
    firing.values().forEach(this::count);
    Set<String> reproduced = episodes.stream().map(Episode::name).collect(Collectors.toSet());
    List<Occurrence> routed =
        recorded.occurrences().stream()
            .filter(each ->
                change.routing().isPresent()
                    && each.hasFired()
                    && each.endedAt().filter(input.from()::isAfter).isEmpty())
            .toList();
    routed.forEach(each ->
        count(
            new Episode(
                DeliveryStatus.name(each.labels()),
                each.labels(),
                each.receivedAt(),
                each.endedAt().filter(input.to()::isAfter))));
    episodes.sort(Comparator.comparing(Episode::start).thenComparing(Episode::labels));

    var warnings = new ArrayList<>(failures.warnings());
    warnings.addAll(timeline.warnings());
    warnings.addAll(change.warnings());
    RuleVariables.unexpanded(change.groups()).ifPresent(warnings::add);
    List<MissingSamples.Gap> gaps = MissingSamples.gaps(input, input.parsed(change.groups()));
    gaps.forEach(gap -> warnings.add(gap.warning()));
    List<String> unreplayed = MissingSamples.unreplayedInputs(input, change.groups());
    warnings.addAll(unreplayed);
    if (change.routing().isPresent()) {
      warnings.addAll(historyWarnings());
    }
    if (firstPages.isCut()) {
      warnings.add("Too many pages to compare; choose a shorter range");
    }
    int rules = change.groups().stream().mapToInt(group -> group.rules().size()).sum();
    var run =
        new Run(
            fired,
            pages,
            nights,
            people,
            episodes,
            moreEpisodes,
            notices,
            moreNotices,
            firstPages.all(),
            failures.errors(),
            rules,
            Duration.ofNanos(input.nanos().getAsLong() - began),
            scope(rules, routed.size(), recorded.silencesSince(input.from())),
            warnings);

    var doubts = new HashMap<String, Doubt>();
    failures.rules().forEach(name -> doubts.put(name, Doubt.FAILED));
    timeline.partial().forEach(name -> doubts.putIfAbsent(name, Doubt.PARTIAL));
    if (!unreplayed.isEmpty()) {
      change.groups().stream()
          .filter(input::isOpaque)
          .flatMap(group -> group.rules().stream())
          .forEach(rule -> doubts.putIfAbsent(rule.name(), Doubt.PARTIAL));
    }
    routed.stream()
        .filter(each -> !each.fromRule())
        .forEach(each -> doubts.putIfAbsent(each.name(), Doubt.POSTED));
    Set<String> replaced = recorded.replacedSince(input.from());
    for (MissingSamples.Gap gap : gaps) {
      for (String name : gap.readers()) {
        if (gap.isTotal()) {
          doubts.putIfAbsent(name, Doubt.NO_SAMPLES);
        }
        if (side.isBaseline() && replaced.contains(name) && !reproduced.contains(name)) {
          doubts.put(name, Doubt.NOT_REPRODUCED);
        }
      }
    }
    return new Outcome(run, doubts, firstPages.isCut());
  }

  private List<String> historyWarnings() {
    EventStore history = input.recording().history();
    var warnings = new ArrayList<>(input.recording().warnings());
    warnings.addAll(history.gaps(input.from()));
    history
        .start()
        .filter(input.from()::isBefore)
        .ifPresent(start ->
            warnings.add(
                "Missing data: the alert history has no events before "
                    + DeliveryStatus.time(start)));
    if (history.start().isEmpty() && input.recording().ruleNames().isEmpty()) {
      warnings.add("Missing data: there are neither alerting rules nor recorded alerts");
    }
    return warnings;
  }

  private String scope(int rules, int alerts, int silences) {
    String evaluated = "Replayed " + ReplaySummary.count(rules, "rule");
    if (change.routing().isEmpty()) {
      return evaluated + " without routing, so notifications are not counted";
    }
    return input.recording().history().start().isEmpty()
        ? evaluated + "; there is no alert history, so posted alerts and silences are left out"
        : evaluated
            + ", "
            + ReplaySummary.count(alerts, "recorded alert")
            + " and "
            + ReplaySummary.count(silences, "silence");
  }
}
