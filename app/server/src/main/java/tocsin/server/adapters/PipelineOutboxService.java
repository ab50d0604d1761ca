package tocsin.server.adapters;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.dispatch.Dispatcher;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.integration.BoundTemplates;
import tocsin.integration.TemplateWording;
import tocsin.integration.WordingException;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.nflog.LogKey;
import tocsin.notify.Destination;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.Views;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Ticket;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.services.HistoryPart;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.member.services.TestMessage;
import tocsin.template.TemplateData;

/// Implements the outbox API on the pipeline's loop. Test notifications are sent on the caller's
/// thread, and bypass the queue and the notification log.
public final class PipelineOutboxService implements OutboxService {
  /// A phone rings for a minute.
  private static final Duration OUTCOME_WAIT = Duration.ofSeconds(75);

  /// The number of past notifications that are searched for groups.
  private static final int MAX_PAST = 500;

  private final PipelinePart part;
  private final HistoryPart history;
  private final TeamRouting teams;
  private final String externalUrl;

  /// Wraps a pipeline.
  public PipelineOutboxService(
      PipelinePart part, HistoryPart history, TeamRouting teams, String externalUrl) {
    this.history = history;
    this.teams = teams;
    this.part = part;
    this.externalUrl = externalUrl;
  }

  private <T> T ask(Function<AlertPipeline, T> question) throws InterruptedException {
    try {
      return part.loop().ask(() -> question.apply(part.pipeline())).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public Instant now() {
    return part.loop().now();
  }

  @Override
  public List<Outbox.Entry> outboxEntries() throws InterruptedException {
    return ask(pipeline -> pipeline.notifications().outboxEntries().open());
  }

  @Override
  public int decide(List<LogKey> outboxEntries, OutboxEntry.State as) throws InterruptedException {
    return ask(pipeline -> {
      Outbox all = pipeline.notifications().outboxEntries();
      int done = 0;
      for (LogKey key : outboxEntries) {
        boolean there = as == OutboxEntry.State.DROPPED ? all.drop(key) : all.retry(key);
        done += there ? 1 : 0;
      }
      return done;
    });
  }

  @Override
  public List<Receiver> receivers() {
    return part.config().pipeline().receivers();
  }

  @Override
  public ReceiverGraph reach() {
    return part.reach();
  }

  @Override
  public List<Destination> destinations() throws InterruptedException {
    Map<IntegrationId, Long> failedAttempts =
        outboxEntries().stream()
            .collect(
                Collectors.groupingBy(
                    entry -> IntegrationId.of(entry.key()),
                    Collectors.summingLong(entry -> entry.outboxEntry().attempts())));
    return ask(pipeline -> pipeline.notifications().destinations()).stream()
        .map(local ->
            history.withClusterHealth(local, failedAttempts.getOrDefault(local.place(), 0L)))
        .toList();
  }

  @Override
  public Optional<List<Tested>> test(String name) throws InterruptedException {
    Optional<Receiver> receiver =
        receivers().stream().filter(each -> each.name().equals(name)).findFirst();
    if (receiver.isEmpty()) {
      return Optional.empty();
    }
    var tested = new ArrayList<Tested>();
    for (Integration each : receiver.get().integrations()) {
      tested.add(part.shadow().isPresent() ? refused(name, each) : test(name, each));
    }
    for (Tested each : tested) {
      if (each.delivery() instanceof SendResult.Delivered) {
        part.loop().executeUnbounded(() -> part.pipeline().notifications().tested(each.place()));
      }
    }
    return Optional.of(tested);
  }

  private static Tested refused(String receiver, Integration integration) {
    return new Tested(
        new IntegrationId(receiver, integration.name(), integration.index()),
        new SendResult.Refused(SendResult.FailureReason.OTHER, "nothing is sent in shadow mode"),
        Duration.ZERO);
  }

  /// Resolves the test alert at once if it opened an incident.
  private static Tested test(String receiver, Integration integration) throws InterruptedException {
    Instant now = Instant.now();
    long start = System.nanoTime();
    Notifier notifier = integration.notifier();
    SendResult delivery = notifier.send(SendRequest.first(TestMessage.firing(receiver, now)));
    Optional<FollowUp> followUp =
        integration.followUp().filter(found -> !(found instanceof FollowUp.Alarm));
    if (followUp.isPresent() && delivery instanceof SendResult.Delivered accepted) {
      delivery = outcome(followUp.get(), accepted);
    }
    var took = Duration.ofNanos(System.nanoTime() - start);
    if (delivery instanceof SendResult.Delivered sent && integration.closesIncidents()) {
      Notification resolved = TestMessage.resolved(receiver, now, sent.receiverData());
      SendResult end = notifier.send(SendRequest.first(resolved));
      delivery = end instanceof SendResult.Delivered ? delivery : end;
    }
    if (delivery instanceof SendResult.Delivered sent && !sent.templateError().isEmpty()) {
      delivery = sent.withReply(sent.reply() + ", but a template failed: " + sent.templateError());
    }
    return new Tested(
        new IntegrationId(receiver, integration.name(), integration.index()), delivery, took);
  }

  /// Waits for the outcome of a call or an SMS.
  private static SendResult outcome(FollowUp followUp, SendResult.Delivered accepted)
      throws InterruptedException {
    Optional<Ticket> ticket = accepted.ticket();
    if (ticket.isEmpty()) {
      return accepted;
    }
    long deadline = System.nanoTime() + OUTCOME_WAIT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Thread.sleep(Duration.ofSeconds(1));
      if (followUp.poll(ticket.get().id()) instanceof FollowUp.Ended(var state, String text)) {
        return state.failure().isPresent()
            ? new SendResult.Refused(SendResult.FailureReason.OTHER, text)
            : accepted.withReply(text);
      }
    }
    return accepted.withReply(accepted.reply() + "; the outcome is not known yet");
  }

  @Override
  public Optional<TemplateData.Facts> facts(String groupKey) throws InterruptedException {
    return newest(groupKey)
        .map(about -> TemplateWording.facts(about, about.routeLabels(), externalUrl));
  }

  private Optional<Notification> newest(String groupKey) throws InterruptedException {
    Optional<Notification> live = ask(pipeline -> live(pipeline, groupKey));
    return live.isPresent() ? live : past(groupKey);
  }

  @Override
  public List<String> groups(String receiver) throws InterruptedException {
    Set<String> keys =
        ask(pipeline ->
            pipeline.views().groups(_ -> true).stream()
                .map(Views.GroupStand::group)
                .filter(group -> group.route().receiver().equals(receiver))
                .map(Dispatcher.Snapshot::key)
                .collect(Collectors.toCollection(TreeSet::new)));
    deliveries(EventQuery.ALL.receiver(receiver))
        .filter(event -> event.receiverName().equals(receiver))
        .limit(MAX_PAST)
        .forEach(event -> keys.add(event.group()));
    return List.copyOf(keys);
  }

  @Override
  public Optional<String> render(String groupKey, String template, boolean html)
      throws InterruptedException, WordingException {
    Optional<Notification> about = newest(groupKey);
    if (about.isEmpty()) {
      return Optional.empty();
    }
    BoundTemplates templates =
        teams.wording(about.get().receiver()).orElse(part.config().wording()).about(about.get());
    return Optional.of(html ? templates.html(template) : templates.text(template));
  }

  @Override
  public List<String> currentGroups() throws InterruptedException {
    return ask(pipeline ->
        pipeline.views().groups(_ -> true).stream()
            .map(each -> each.group().key())
            .distinct()
            .sorted()
            .toList());
  }

  @Override
  public List<Previewed> preview(String name, String groupKey) throws InterruptedException {
    Optional<Receiver> receiver =
        receivers().stream().filter(each -> each.name().equals(name)).findFirst();
    Optional<Notification> about =
        groupKey.isEmpty() ? Optional.of(MessagePreviews.example(now())) : newest(groupKey);
    return receiver.isPresent() && about.isPresent()
        ? MessagePreviews.of(receiver.get(), about.get())
        : List.of();
  }

  /// Newest first.
  private Stream<Event> deliveries(EventQuery query) {
    return history
        .store()
        .newest(query.kinds(Event.Kind.DELIVERED::equals))
        .map(StoredEvent::event);
  }

  private static Optional<Notification> live(AlertPipeline pipeline, String groupKey) {
    return pipeline.views().groups(_ -> true).stream()
        .map(Views.GroupStand::group)
        .filter(group -> group.key().equals(groupKey) && !group.alerts().isEmpty())
        .findFirst()
        .map(group -> notification(pipeline, group));
  }

  private static Notification notification(AlertPipeline pipeline, Dispatcher.Snapshot group) {
    Notification about =
        about(group.key(), group.route().receiver(), group.labels(), group.alerts());
    Labels routeLabels = pipeline.config().routeLabels().render(group.route().labels(), about);
    return new Notification(
        about.groupKey(),
        about.receiver(),
        about.groupLabels(),
        routeLabels,
        about.alerts(),
        about.reason(),
        about.now(),
        Map.of(),
        "");
  }

  private static Notification about(
      String key, String receiver, Labels groupLabels, List<Alert> alerts) {
    return new Notification(
        key, receiver, groupLabels, Labels.EMPTY, alerts, "unknown", Instant.now(), Map.of(), "");
  }

  /// The alerts of a group's last notification. The history supplies the labels of those that have
  /// left the store.
  private Optional<Notification> past(String groupKey) throws InterruptedException {
    Optional<Event> sent =
        deliveries(EventQuery.ALL.where(event -> event.group().equals(groupKey))).findFirst();
    if (sent.isEmpty()) {
      return Optional.empty();
    }
    Map<Fingerprint, Labels> labels = new HashMap<>();
    history
        .store()
        .labels(
            Set.copyOf(sent.get().alerts()),
            Instant.MAX,
            found -> labels.put(found.fingerprint(), found));
    var alerts = new ArrayList<Alert>();
    for (Fingerprint id : sent.get().alerts()) {
      Optional<Alert> known = ask(pipeline -> pipeline.views().alert(id)).map(AlertView::alert);
      known
          .or(() -> Optional.ofNullable(labels.get(id)).map(set -> ended(set, sent.get().at())))
          .ifPresent(alerts::add);
    }
    return alerts.isEmpty()
        ? Optional.empty()
        : Optional.of(about(groupKey, sent.get().receiverName(), groupLabels(groupKey), alerts));
  }

  private static Alert ended(Labels labels, Instant at) {
    return new Alert(labels, Labels.EMPTY, at, at, at, "", false);
  }

  /// Parses the group labels at the end of a group key.
  private static Labels groupLabels(String groupKey) {
    int at = groupKey.lastIndexOf(":{");
    Map<String, String> labels = new HashMap<>();
    try {
      var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "group");
      for (Matcher each : parser.list(groupKey.substring(at + 1))) {
        if (each.type() == MatchType.EQUAL) {
          labels.put(each.name(), each.value());
        }
      }
    } catch (IllegalArgumentException _) {
      return Labels.EMPTY;
    }
    return Labels.of(labels);
  }
}
