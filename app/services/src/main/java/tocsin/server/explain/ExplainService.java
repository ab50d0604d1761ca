package tocsin.server.explain;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.Explanation;
import tocsin.reason.Reason;
import tocsin.replica.Replication;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.path.PathTracer;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.SimilarNames;
import tocsin.server.explain.path.TracedAlert;

/// Explains alerts from their rule to the provider's reply, now or at a past time.
public record ExplainService(ExplainSource source, RuleSource rules) {
  private static final int MAX_ALERTS = 20;
  private static final int MAX_RULES = 10;
  private static final int MAX_EVENTS = 1_000;

  /// An event with more alerts is reduced to the one that is explained.
  private static final int MAX_ALERTS_IN_EVENT = 20;

  /// How many recent starts and ends are searched for candidates and suggestions.
  private static final int MAX_SEARCHED = 2_000;

  /// Of more alerts than a report lists, this many are searched for those that were not sent.
  private static final int MAX_TRIED = 500;

  /// What can still delay or stop the notification of an alert that has ended.
  private static final Set<Reason> IN_OUTBOX = EnumSet.range(Reason.QUEUED, Reason.OUTBOX_DROPPED);

  /// Explains by `receiver` if that parameter is set, and otherwise by `filter` alone.
  ///
  /// @throws IllegalArgumentException if a parameter is invalid
  public ExplainReport explain(Parameters question) throws InterruptedException {
    String receiver = question.text("receiver");
    return receiver.isEmpty()
        ? explain(question.matchers(), question.time("at"))
        : explainReceiver(receiver, question.matchers(), question.time("at"));
  }

  /// Explains one alert.
  ///
  /// @throws IllegalArgumentException if the time is in the future
  public ExplainReport explain(Fingerprint alert, Optional<Instant> at)
      throws InterruptedException {

    List<String> warnings = synchronize(at);
    InputDiagnosis input = input(at);
    warnings.addAll(input.differences().files().warnings());
    List<AlertReport> alerts = reports(List.of(alert), at, tracer(input, at));
    List<Matcher> exact =
        alerts.stream()
            .flatMap(found -> found.labels().toMap().entrySet().stream())
            .map(label -> Matcher.equal(label.getKey(), label.getValue()))
            .toList();
    List<RuleReport> found =
        diagnose(
            exact.isEmpty() ? List.of() : RuleDiagnosis.select(rules, input.groups(), exact),
            input,
            at);
    return new ExplainReport(
        input.rejections().at(),
        found,
        alerts,
        0,
        Optional.empty(),
        Optional.empty(),
        false,
        notes(input, found, alerts, at),
        warnings,
        List.of());
  }

  /// Explains the matching rules and alerts.
  ///
  /// @throws IllegalArgumentException if the time is in the future
  public ExplainReport explain(List<Matcher> matchers, Optional<Instant> at)
      throws InterruptedException {

    List<String> warnings = synchronize(at);
    InputDiagnosis input = input(at);
    warnings.addAll(input.differences().files().warnings());
    List<RuleDiagnosis> selected = RuleDiagnosis.select(rules, input.groups(), matchers);
    List<Optional<Labels>> routed =
        at.isPresent()
            ? List.of()
            : selected.stream().flatMap(rule -> rule.routed().stream()).toList();
    List<Fingerprint> candidates =
        candidates(
            matchers, routed.stream().flatMap(Optional::stream).collect(Collectors.toSet()), at);
    Optional<PathTracer> tracer = tracer(input, at);
    List<AlertReport> alerts = reports(candidates, at, tracer);
    Set<String> loaded =
        selected.stream().map(rule -> rule.spec().name()).collect(Collectors.toSet());
    List<RuleReport> failed =
        input.loads().rules(matchers).stream()
            .filter(rule -> !loaded.contains(rule.name()))
            .toList();
    Set<String> explained = failed.stream().map(RuleReport::name).collect(Collectors.toSet());

    var external =
        new ExternalRules(
            source,
            input.groups(),
            input.differences().files(),
            Suppliers.memoize(
                () -> new PostedRule(rules, at.orElseGet(source::now)).state(matchers)));
    Stream<RuleReport> missing =
        Stream.concat(
            failed.stream(),
            input
                .absent()
                .rules(matchers)
                .filter(rule -> !explained.contains(rule.name()))
                .flatMap(rule -> external.corrected(rule, alerts).stream()));
    List<RuleReport> found =
        Stream.concat(diagnose(selected, input, at).stream(), missing).limit(MAX_RULES).toList();
    Optional<Cause> unlisted =
        isOneKnownAlert(matchers, candidates)
            ? Optional.empty()
            : input.rejections().unlistedAlerts(matchers);
    var notes = new ArrayList<>(notes(input, found, alerts, at));
    if (at.isEmpty()) {
      notes.addAll(
          new SourceCauses(rules, input.groups(), matchers)
              .notes(found, alerts.stream().map(AlertReport::labels).toList()));
      differing("rule files", RuleMemberView::rulesHash).ifPresent(notes::add);
      differing("routing", RuleMemberView::routingHash).ifPresent(notes::add);
    }
    if (!alerts.isEmpty()) {
      unlisted.ifPresent(notes::add);
    } else if (unlisted.isEmpty()
        && found.stream().noneMatch(rule -> rule.state() == RuleReport.State.PENDING)) {
      tracer
          .flatMap(each -> each.nearest(matchers))
          .ifPresent(text -> notes.add(new Cause(Reason.LABEL_MISMATCH, text)));
    }
    List<Cause> heartbeats =
        at.isPresent() ? List.of() : HeartbeatCauses.of(source.heartbeats(), matchers);
    Optional<Cause> heartbeat =
        found.isEmpty() && alerts.isEmpty() ? heartbeats.stream().findFirst() : Optional.empty();
    notes.addAll(heartbeats);
    heartbeat.ifPresent(notes::remove);
    boolean isUnknown = found.isEmpty() && alerts.isEmpty() && heartbeat.isEmpty();
    List<String> suggestions = isUnknown ? suggestions(matchers) : List.of();
    if (isUnknown) {
      receiverHint(matchers).ifPresent(notes::add);
    }
    if (isUnknown && unlisted.isEmpty() && suggestions.isEmpty() && notes.isEmpty()) {
      external.note().ifPresent(notes::add);
    }
    return new ExplainReport(
        input.rejections().at(),
        found,
        alerts,
        (int) routed.stream().filter(Optional::isEmpty).count(),
        unlisted,
        heartbeat,
        candidates.size() > MAX_ALERTS || selected.size() > MAX_RULES,
        notes,
        warnings,
        suggestions);
  }

  /// Explains what a receiver got in the day before a time, beginning with the alert that it got
  /// most often.
  ///
  /// @param matchers select among its alerts; can be empty
  private ExplainReport explainReceiver(
      String receiver, List<Matcher> matchers, Optional<Instant> at) throws InterruptedException {
    List<String> warnings = synchronize(at);
    var activity = new ReceiverActivity(source, receiver, matchers, at);
    List<Fingerprint> ids = activity.alerts();
    if (ids.isEmpty() && !matchers.isEmpty()) {
      ExplainReport elsewhere = explain(matchers, at);
      return elsewhere.answering(
          new Cause(elsewhere.reason(), activity.idle().text() + ". " + elsewhere.verdict()));
    }
    InputDiagnosis input = input(at);
    List<AlertReport> alerts = reports(ids, at, tracer(input, at));
    var report =
        new ExplainReport(
            input.rejections().at(),
            List.of(),
            alerts,
            0,
            Optional.empty(),
            Optional.empty(),
            ids.size() > MAX_ALERTS,
            notes(input, List.of(), alerts, at),
            warnings,
            List.of());
    if (alerts.isEmpty()) {
      return report.answering(activity.idle());
    }
    String name = alerts.getFirst().labels().get(Labels.ALERT_NAME);
    ExplainReport first = report.about(name);
    return report.answering(
        new Cause(
            first.reason(),
            "%s. %s: %s".formatted(activity.summary(), ShortForms.cut(name), first.verdict())));
  }

  /// The advice for a question that names a receiver as if it were an alert.
  private Optional<Cause> receiverHint(List<Matcher> matchers) {
    Set<String> receivers =
        source
            .running(Optional.empty())
            .filter(config -> config.scope().isEmpty())
            .map(config -> config.reach().names())
            .orElse(Set.of());
    return Expressions.required(matchers, Labels.ALERT_NAME)
        .filter(receivers::contains)
        .map(name ->
            new Cause(Reason.UNKNOWN, "A receiver has this name; ask with --receiver=" + name));
  }

  private Optional<PathTracer> tracer(InputDiagnosis input, Optional<Instant> at) {
    return source
        .running(Optional.empty())
        .map(config ->
            new PathTracer(
                config,
                source.history(),
                Episodes.of(source, rules, input.groups(), at),
                alert -> staleness(input, alert, at)));
  }

  private static Optional<String> staleness(
      InputDiagnosis input, Labels alert, Optional<Instant> at) {
    return input.loads().notes().stream().anyMatch(each -> each.reason() == Reason.RELOAD_FAILED)
        ? Optional.of("The last reload failed, so the earlier configuration is still in force")
        : (at.isEmpty() ? input.differences().unloadedRouting(alert) : Optional.empty());
  }

  private List<AlertReport> reports(
      List<Fingerprint> ids, Optional<Instant> at, Optional<PathTracer> tracer)
      throws InterruptedException {
    Supplier<List<AlertReport>> read =
        () ->
            ids.stream().limit(MAX_ALERTS).flatMap(id -> report(id, at, tracer).stream()).toList();
    List<AlertReport> alerts = read.get();
    if (alerts.stream().anyMatch(ExplainService::isAheadOfHistory)) {
      var _ = source.synchronize();
      alerts = read.get();
    }
    return withCondition(alerts);
  }

  /// Adds why the first alert fires, if its rule runs elsewhere. As for a rule here, one alert
  /// stands for all.
  private List<AlertReport> withCondition(List<AlertReport> alerts) {
    Optional<Alert> posted = alerts.stream().findFirst().flatMap(AlertReport::postedAndFiring);
    if (posted.isEmpty()) {
      return alerts;
    }
    var all = new ArrayList<>(alerts);
    all.set(0, all.getFirst().after(new PostedRule(rules, source.now()).findings(posted.get())));
    return all;
  }

  private Optional<Cause> differing(String what, Function<RuleMemberView, String> hash) {
    long versions = rules.members().stream().map(hash).distinct().count();
    String text = "Members have different " + what + ", so they may answer differently";
    return versions > 1 ? Optional.of(new Cause(Reason.CONFIG_DIFFERS, text)) : Optional.empty();
  }

  private static boolean isOneKnownAlert(List<Matcher> matchers, List<Fingerprint> candidates) {
    return matchers.size() > 1 && candidates.size() == 1;
  }

  /// Whether a notification was logged after the history was read. Only its event says whether
  /// shadow mode recorded it.
  private static boolean isAheadOfHistory(AlertReport alert) {
    return alert.reason() == Reason.SENT
        && alert.history().stream().noneMatch(line -> line.event().kind().isDelivery());
  }

  private InputDiagnosis input(Optional<Instant> at) throws InterruptedException {
    Instant time = at.orElseGet(source::now);
    Instant latest = at.orElse(time.plus(Replication.CLOCKS_APART));
    List<RuleGroupView> groups = rules.groups();
    FileDifference.Report files =
        at.isPresent() ? rules.fileDifferences().asOfToday() : rules.fileDifferences();
    return new InputDiagnosis(
        rules,
        groups,
        new RejectionSearch(source.history(), time),
        new LoadFailures(
            source.history(), latest, member -> at.isPresent() || source.isLive(member)),
        new AbsentRules(rules, groups, source.history(), files, latest),
        new ConfigDifferences(files, source.history(), latest));
  }

  private static List<Cause> notes(
      InputDiagnosis input,
      List<RuleReport> found,
      List<AlertReport> alerts,
      Optional<Instant> at) {
    List<RuleReport> rules =
        found.stream().filter(rule -> rule.reason() != Reason.RULE_ELSEWHERE).toList();
    var notes = new LinkedHashSet<Cause>();
    rules.forEach(rule -> notes.addAll(rule.notes()));
    if (rules.isEmpty() || !rules.stream().allMatch(rule -> rule.group().isEmpty())) {
      notes.addAll(input.loads().notes());
      notes.addAll(input.differences().notes(rules.isEmpty() && alerts.isEmpty()));
    }
    if (rules.stream().anyMatch(rule -> rule.state() == RuleReport.State.NO_DATA)) {
      input.rejections().unnamed(true).ifPresent(notes::add);
    }
    if (rules.stream().anyMatch(rule -> rule.state() == RuleReport.State.FIRING)) {
      input.rejections().forwarding().ifPresent(notes::add);
    }
    if (alerts.isEmpty()
        && (rules.isEmpty() || rules.stream().anyMatch(rule -> rule.reason() == Reason.FIRING))) {
      input.rejections().unnamed(false).ifPresent(notes::add);
    }
    if (at.isEmpty()) {
      alerts.stream()
          .flatMap(alert -> alert.trace().outsideScope().stream())
          .findFirst()
          .ifPresent(text -> notes.add(new Cause(Reason.OUTSIDE_SCOPE, text)));
      notes.addAll(input.source().teamNotes());
    }
    return List.copyOf(notes);
  }

  private List<String> synchronize(Optional<Instant> at) throws InterruptedException {
    if (at.filter(
            time ->
                time.isAfter(source.now().plus(Replication.CLOCKS_APART))
                    || time.isBefore(Instant.EPOCH))
        .isPresent()) {
      throw new IllegalArgumentException(
          "at: expected a time between 1970 and now, got " + at.get());
    }
    var warnings = new ArrayList<>(source.synchronize());
    warnings.addAll(source.history().gaps(at.orElseGet(source::now).minus(Duration.ofDays(1))));
    at.flatMap(time -> HistorySearch.startsAfter(source.history(), time)).ifPresent(warnings::add);
    return warnings;
  }

  private List<RuleReport> diagnose(
      List<RuleDiagnosis> selected, InputDiagnosis input, Optional<Instant> at) {
    return selected.stream()
        .limit(MAX_RULES)
        .map(rule -> rule.report(input, at.isPresent(), source.history()::host))
        .toList();
  }

  /// The alerts that were firing at the time, or had just been rejected, and then the others. Of
  /// too many, those that were not sent come first.
  ///
  /// @param relabelled alerts that matched before relabelling
  private List<Fingerprint> candidates(
      List<Matcher> matchers, Set<Labels> relabelled, Optional<Instant> at) {
    Instant time = at.orElseGet(source::now);
    Map<Fingerprint, Boolean> ended = new LinkedHashMap<>();
    source.alerts().stream()
        .filter(alert ->
            (Matcher.all(matchers, alert.labels()) || relabelled.contains(alert.labels()))
                && (at.isEmpty() || !alert.startsAt().isAfter(time)))
        .sorted(Comparator.comparing(Alert::startsAt).reversed().thenComparing(Alert::fingerprint))
        .forEach(alert -> ended.put(alert.fingerprint(), alert.isResolved(time)));
    if (at.isPresent() || ended.size() <= MAX_ALERTS) {
      source
          .history()
          .newest(upTo(at).labels(matchers))
          .limit(MAX_SEARCHED)
          .map(StoredEvent::event)
          .forEach(event ->
              ended.putIfAbsent(
                  event.labels().fingerprint(),
                  at.isEmpty() || event.kind() != Event.Kind.RECEIVED));
    }
    RejectionSearch.alerts(source.history(), upTo(at), matchers)
        .limit(MAX_SEARCHED)
        .forEach(event ->
            ended.merge(
                event.alerts().getFirst(),
                event.at().plus(RejectionSearch.RECENT).isBefore(time),
                Boolean::logicalAnd));
    var found = new LinkedHashSet<Fingerprint>();
    if (at.isEmpty() && ended.size() > MAX_ALERTS) {
      ended.entrySet().stream()
          .filter(each -> !each.getValue())
          .map(Map.Entry::getKey)
          .limit(MAX_TRIED)
          .filter(this::isUnsent)
          .limit(MAX_ALERTS)
          .forEach(found::add);
    }
    ended.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(each -> found.add(each.getKey()));
    return List.copyOf(found);
  }

  private boolean isUnsent(Fingerprint id) {
    return source
        .explain(id, List.of(), Optional.empty())
        .map(now -> now.reason() != Reason.SENT)
        .orElse(true);
  }

  private static EventQuery upTo(Optional<Instant> at) {
    return at.map(time -> EventQuery.ALL.before(time.plusNanos(1))).orElse(EventQuery.ALL);
  }

  /// Annotations can change at every evaluation, so only the latest update is kept.
  private List<StoredEvent> events(Fingerprint id, Optional<Instant> at) {
    var hasUpdate = new AtomicBoolean();
    return source
        .history()
        .newest(upTo(at).alerts(Set.of(id)))
        .filter(each ->
            each.event().kind() != Event.Kind.UPDATED
                || each.event().description() instanceof Detail.Refired
                || !hasUpdate.getAndSet(true))
        .limit(MAX_EVENTS)
        .map(each ->
            each.event().alerts().size() > MAX_ALERTS_IN_EVENT
                ? new StoredEvent(each.event().only(id), each.member(), each.position())
                : each)
        .toList()
        .reversed();
  }

  private Optional<AlertReport> report(
      Fingerprint id, Optional<Instant> at, Optional<PathTracer> tracer) {
    List<StoredEvent> stored = events(id, at);
    List<Event> events = stored.stream().map(StoredEvent::event).toList();
    Optional<Explanation> current =
        at.isPresent() ? Optional.empty() : source.explain(id, events, Optional.empty());
    if (current.isEmpty() && events.isEmpty()) {
      return Optional.empty();
    }
    var names = new EventNames(source, events, _ -> Optional.of(id));
    Labels labels =
        current.map(found -> found.alert().alert().labels()).orElseGet(() -> names.labels(id));
    var past =
        new PastState(
            id,
            events,
            names,
            new PastState.Routing(source.routes(labels), source::discards, source.limitsGroups()),
            at.orElseGet(source::now));
    current
        .filter(found -> found.state().equals("expired"))
        .ifPresent(found -> past.expire(found.alert().alert().endsAt()));
    // For a resolved alert, the question is whether it paged while it fired.
    Optional<Explanation> decisive =
        current.filter(found ->
            found.state().equals("firing")
                || past.state().equals("firing")
                || (past.isUndecided() && IN_OUTBOX.contains(found.reason())));
    Cause cause =
        decisive
            .map(found -> past.withRejectedUpdate(new Cause(found.reason(), found.verdict())))
            .orElseGet(past::cause);
    boolean rejected = decisive.isEmpty() && past.state().equals(PastState.REJECTED);
    var traced = new TracedAlert(labels, events, current, at.orElseGet(source::now));
    Optional<Explanation> accepted = rejected ? Optional.empty() : current;
    return Optional.of(
        new AlertReport(
            id,
            labels,
            accepted
                .map(Explanation::state)
                .orElse(at.isPresent() || rejected ? past.state() : "forgotten"),
            cause.reason(),
            cause.text(),
            accepted,
            stored.stream().map(each -> names.line(each, Optional.of(id))).toList(),
            stored.size() == MAX_EVENTS,
            !rejected && !labels.isEmpty()
                ? tracer.map(each -> each.trace(traced)).orElse(PathTracer.Trace.NONE)
                : PathTracer.Trace.NONE));
  }

  private List<String> suggestions(List<Matcher> matchers) throws InterruptedException {
    Set<String> known = new HashSet<>();
    rules.groups().stream()
        .flatMap(group -> group.spec().rules().stream())
        .filter(RuleSpec.Alerting.class::isInstance)
        .forEach(rule -> known.add(rule.name()));
    source.alerts().forEach(alert -> known.add(alert.name()));
    source
        .history()
        .newest(EventQuery.ALL.labels(List.of()))
        .limit(MAX_SEARCHED)
        .forEach(each -> known.add(each.event().labels().get(Labels.ALERT_NAME)));
    return Expressions.required(matchers, Labels.ALERT_NAME)
        .map(name -> SimilarNames.find(name, known))
        .orElse(List.of());
  }
}
