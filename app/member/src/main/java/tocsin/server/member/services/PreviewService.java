package tocsin.server.member.services;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
import tocsin.labels.Scope;
import tocsin.layout.Preview;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.outbox.IntegrationId;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.Views;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.template.TemplateData;

/// Renders templates and messages for the current and past groups of a scope, without sending them.
public final class PreviewService {
  /// The number of past notifications that are searched for groups.
  private static final int MAX_PAST = 500;

  private final PipelinePart part;
  private final TeamRouting routing;
  private final HistoryPart history;
  private final String externalUrl;

  /// The message of one integration.
  ///
  /// @param hasLayout false if it could have the built-in layout, and does not
  /// @param replaced which fields of the user's replace parts of the layout
  /// @param problems how it differs from what is configured
  public record Previewed(
      IntegrationId place,
      boolean hasLayout,
      Optional<String> replaced,
      Preview message,
      List<String> problems) {}

  PreviewService(Member member, TeamRouting routing, HistoryPart history) {
    this.part = member.pipeline();
    this.routing = routing;
    this.history = history;
    this.externalUrl = member.settings().externalUrl();
  }

  /// The template data of a current group, or of a past group's last notification.
  public Optional<TemplateData.Facts> facts(Optional<Scope> scope, String groupKey)
      throws InterruptedException {
    return newest(scope, groupKey)
        .map(about -> TemplateWording.facts(about, about.routeLabels(), externalUrl));
  }

  /// The keys of a receiver's current and recently notified groups.
  public List<String> groups(Optional<Scope> scope, String receiver) throws InterruptedException {
    if (!routing.allows(scope, visible -> visible.monitors(receiver))) {
      return List.of();
    }
    Set<String> keys =
        part.read(pipeline ->
            pipeline.views().groups(_ -> true).stream()
                .map(Views.GroupStand::group)
                .filter(group -> group.route().receiver().equals(receiver))
                .map(Dispatcher.Snapshot::key)
                .collect(Collectors.toCollection(TreeSet::new)));
    deliveries(EventQuery.ALL.receiver(receiver))
        .filter(event -> event.receiverName().equals(receiver))
        .limit(MAX_PAST)
        .forEach(event -> keys.add(event.group()));
    return routing.filter(scope, List.copyOf(keys), VisibleRouting::previewsGroup);
  }

  /// Renders a template for a group, with the configured templates available; empty for an unknown
  /// group.
  public Optional<String> render(
      Optional<Scope> scope, String groupKey, String template, boolean html)
      throws InterruptedException, WordingException {
    Optional<Notification> about = newest(scope, groupKey);
    if (about.isEmpty()) {
      return Optional.empty();
    }
    BoundTemplates templates =
        routing.wording(about.get().receiver()).orElse(part.config().wording()).about(about.get());
    return Optional.of(html ? templates.html(template) : templates.text(template));
  }

  /// The keys of the current groups of all receivers.
  public List<String> currentGroups(Optional<Scope> scope) throws InterruptedException {
    List<String> keys =
        part.read(pipeline ->
            pipeline.views().groups(_ -> true).stream()
                .map(each -> each.group().key())
                .distinct()
                .sorted()
                .toList());
    return routing.filter(scope, keys, VisibleRouting::previewsGroup);
  }

  /// Renders a receiver's messages. There are none for an unknown group.
  ///
  /// @param groupKey empty for example alerts
  public List<Previewed> preview(Optional<Scope> scope, String name, String groupKey)
      throws InterruptedException {
    if (!routing.allows(scope, visible -> visible.owns(name))) {
      return List.of();
    }
    Optional<Receiver> receiver =
        part.config().pipeline().receivers().stream()
            .filter(each -> each.name().equals(name))
            .findFirst();
    Optional<Notification> about =
        groupKey.isEmpty()
            ? Optional.of(MessagePreviews.example(part.loop().now()))
            : newest(scope, groupKey);
    return receiver.isPresent() && about.isPresent()
        ? MessagePreviews.of(receiver.get(), about.get())
        : List.of();
  }

  /// The alerts of a current or past group; empty if the scope has no such group.
  private Optional<Notification> newest(Optional<Scope> scope, String groupKey)
      throws InterruptedException {
    if (!routing.allows(scope, visible -> visible.previewsGroup(groupKey))) {
      return Optional.empty();
    }
    Optional<Notification> live = part.read(pipeline -> live(pipeline, groupKey));
    return live.isPresent() ? live : past(groupKey);
  }

  /// Newest first.
  private Stream<Event> deliveries(EventQuery query) {
    return history
        .store()
        .newest(query.kinds(Event.Kind.DELIVERED::equals))
        .map(StoredEvent::event);
  }

  private Optional<Notification> live(AlertPipeline pipeline, String groupKey) {
    return pipeline.views().groups(_ -> true).stream()
        .map(Views.GroupStand::group)
        .filter(group -> group.key().equals(groupKey) && !group.alerts().isEmpty())
        .findFirst()
        .map(group -> notification(pipeline, group));
  }

  private Notification notification(AlertPipeline pipeline, Dispatcher.Snapshot group) {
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

  private Notification about(String key, String receiver, Labels groupLabels, List<Alert> alerts) {
    return new Notification(
        key,
        receiver,
        groupLabels,
        Labels.EMPTY,
        alerts,
        "unknown",
        part.loop().now(),
        Map.of(),
        "");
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
      Optional<Alert> known =
          part.read(pipeline -> pipeline.views().alert(id)).map(AlertView::alert);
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
