package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.duration.Instants;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.oncall.Addresses;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.Outbox;
import tocsin.routing.Route;

/// The pages that people send to a receiver, or to one of the [Addresses]. Each is one of the
/// [DirectAlerts], and fires until somebody acknowledges it. Confined to the pipeline's loop.
public final class PagesByHand {
  private static final Duration LIFETIME = Duration.ofDays(7);
  private static final String FROM = "from";
  private static final String SUMMARY = "summary";
  private static final String DESCRIPTION = "description";

  // The built-in layout leaves out the names that begin with two underscores.
  private static final String ABOUT = "__about__";
  private static final String AUTHORS_TEAM = "__team__";
  private static final String ANSWERED_BY = "__answered_by__";
  private static final String ANSWER = "__answer__";
  private static final String PEOPLE = "__people__";
  private static final String PASSED_TO = "__passed_to__";

  private final AlertPipeline pipeline;
  private final EventLoop loop;
  private final Supplier<String> ids;

  /// A page to send.
  ///
  /// @param about an alert of the group that it concerns
  /// @param link the address of that group, or empty
  /// @param scope that of the author
  public record Request(
      String receiver,
      String by,
      String note,
      Optional<Alert> about,
      String link,
      Optional<Scope> scope) {}

  /// A page that was sent.
  ///
  /// @param answeredBy empty until it is acknowledged
  /// @param answer the comment of that acknowledgement
  /// @param failures what keeps it from each integration that has refused it
  public record Sent(
      Fingerprint alert,
      String receiver,
      String by,
      String note,
      Instant at,
      String answeredBy,
      String answer,
      List<String> failures) {
    static Sent of(Alert alert, List<String> failures) {
      return new Sent(
          alert.fingerprint(),
          alert.labels().get(DirectAlerts.RECEIVER),
          alert.labels().get(FROM),
          alert.annotations().get(SUMMARY),
          alert.startsAt(),
          alert.annotations().get(ANSWERED_BY),
          alert.annotations().get(ANSWER),
          failures);
    }
  }

  PagesByHand(AlertPipeline pipeline, Acknowledgements acks, EventLoop loop, Supplier<String> ids) {
    this.pipeline = pipeline;
    this.loop = loop;
    this.ids = ids;
    acks.listen((alert, ack) -> {
      if (!ack.withdrawn() && !ack.isJoined()) {
        loop.after(Duration.ZERO, () -> answered(alert, ack));
      }
    });
  }

  /// Completes when the page is durable; empty if a limit on alerts has refused it.
  public CompletionStage<Optional<Sent>> send(Request request) {
    Instant now = loop.now();
    var labels = new HashMap<String, String>();
    team(request).ifPresent(team -> labels.put(team.label(), team.values().getFirst()));
    labels.put(Labels.ALERT_NAME, DirectAlerts.PAGE);
    labels.put("severity", "critical");
    labels.put(FROM, request.by());
    labels.put(DirectAlerts.RECEIVER, request.receiver());
    labels.put("tocsin_page", ids.get());
    String subject = request.about().map(alert -> " about " + alert.title()).orElse("");
    var annotations =
        Map.of(
            SUMMARY, request.note(),
            DESCRIPTION,
                "%s is paging you%s. Acknowledge this to answer. Otherwise it expires at %s."
                    .formatted(
                        request.by(), subject, now.plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS)),
            PEOPLE, peopleOf(request.receiver()),
            ABOUT, request.about().map(alert -> alert.fingerprint().toString()).orElse(""),
            AUTHORS_TEAM, authorsTeam(request).map(team -> team.values().getFirst()).orElse(""));
    var page =
        new Alert(
            Labels.of(labels),
            Labels.of(annotations),
            now,
            now.plus(LIFETIME),
            now,
            request.link(),
            false);
    return pipeline
        .putNotices(List.of(page))
        .thenApply(refused ->
            refused == 0 ? Optional.of(Sent.of(page, List.of())) : Optional.<Sent>empty());
  }

  /// The page belongs to those who must answer it, as far as the configuration says who they are.
  /// Of several such teams, it is the author's or else the first.
  private Optional<Scope> team(Request request) {
    ReceiverGraph reach = pipeline.onCallHost().reach();
    String to = request.receiver();
    String label =
        request
            .scope()
            .map(Scope::label)
            .orElse(pipeline.responders().takenGroups().teamLabels().getLast());
    var teams = new LinkedHashMap<String, SequencedSet<String>>();
    addTeams(pipeline.config().route(), label, Set.of(), teams);
    var found = new LinkedHashSet<>(teams.getOrDefault(to, new LinkedHashSet<>()));
    if (found.isEmpty()) {
      teams.forEach(
          (from, own) -> found.addAll(reach.leadsTo(from, to, loop.now()) ? own : Set.of()));
    }
    Optional<Scope> author = authorsTeam(request);
    return reach
        .scopeOf(to)
        .or(() -> author.filter(own -> found.isEmpty() || found.contains(own.values().getFirst())))
        .or(() -> found.stream().findFirst().map(team -> Scope.of(label, team)));
  }

  /// Collects by receiver the teams that its routes, or those above them, are confined to.
  private static void addTeams(
      Route route, String label, Set<String> inherited, Map<String, SequencedSet<String>> teams) {
    var own = new TreeSet<>(inherited);
    for (Matcher each : route.matchers()) {
      Set<String> values = each.name().equals(label) ? each.onlyValues() : Set.of();
      if (own.isEmpty()) {
        own.addAll(values);
      } else if (!values.isEmpty()) {
        own.retainAll(values);
      }
    }
    own.remove("");
    if (!own.isEmpty()) {
      teams.computeIfAbsent(route.receiver(), _ -> new LinkedHashSet<>()).addAll(own);
    }
    route.children().forEach(child -> addTeams(child, label, own, teams));
  }

  /// Looks for open pages whose receiver is gone, once the whole configuration has been replaced.
  void reloaded() {
    loop.after(
        Duration.ZERO,
        () -> {
          ReceiverGraph reach = pipeline.onCallHost().reach();
          pages()
              .filter(page ->
                  !page.isResolved(loop.now())
                      && !reach.canPage(page.labels().get(DirectAlerts.RECEIVER)))
              .forEach(page -> successor(page, reach).ifPresent(to -> passOn(page, to)));
        });
  }

  /// The receiver that now leads to the same people, or else those people, or else whomever the
  /// routes choose for the page's labels.
  private Optional<String> successor(Alert page, ReceiverGraph reach) {
    List<String> routed =
        pipeline.config().route().match(DirectAlerts.routed(page.labels())).stream()
            .map(Route::receiver)
            .toList();
    Optional<String> people = page.annotations().find(PEOPLE).filter(reach::canPage);
    List<String> leading =
        people.filter(Addresses::isSchedule).stream()
            .flatMap(
                to -> reach.names().stream().filter(from -> reach.leadsTo(from, to, loop.now())))
            .toList();
    return Stream.of(
            leading.size() == 1 ? leading.stream() : routed.stream().filter(leading::contains),
            people.stream(),
            routed.stream())
        .flatMap(names -> names)
        .filter(reach::canPage)
        .findFirst();
  }

  /// Every member writes the same two alerts.
  private void passOn(Alert page, String receiver) {
    Instant now = Instants.later(loop.now(), page.startsAt());
    var next =
        new Alert(
            page.labels().with(DirectAlerts.RECEIVER, receiver),
            page.annotations(),
            page.startsAt(),
            page.endsAt(),
            now,
            page.generatorUrl(),
            false);
    var _ =
        pipeline
            .putNotices(List.of(next))
            .thenAccept(refused -> {
              if (refused == 0) {
                end(
                    page,
                    page.annotations()
                        .with(DESCRIPTION, "Passed on to " + receiver + ".")
                        .with(PASSED_TO, receiver));
              }
            });
  }

  private void end(Alert page, Labels annotations) {
    Instant now = Instants.later(loop.now(), page.startsAt());
    var _ =
        pipeline.putNotices(
            List.of(
                new Alert(
                    page.labels(),
                    annotations,
                    page.startsAt(),
                    now,
                    now,
                    page.generatorUrl(),
                    false)));
  }

  /// The address of the schedule or the person that a receiver reaches first, or an empty text.
  private String peopleOf(String receiver) {
    ReceiverGraph reach = pipeline.onCallHost().reach();
    return reach.of(receiver, loop.now()).pages().stream()
        .flatMap(page ->
            page.cause() instanceof Page.OnCall(var schedule, _, _)
                ? Stream.of(Addresses.ofSchedule(schedule))
                : Stream.empty())
        .findFirst()
        .or(() ->
            reach.addressesOf(reach.personOf(receiver)).stream()
                .filter(address -> reach.leadsTo(address, receiver, loop.now()))
                .findFirst())
        .orElse("");
  }

  private static Optional<Scope> authorsTeam(Request request) {
    return request
        .scope()
        .map(scope ->
            request
                .about()
                .map(alert -> Scope.of(scope.label(), alert.labels().get(scope.label())))
                .orElse(scope));
  }

  /// Every member ends the page, and writes the same note for its author.
  private void answered(Fingerprint id, Acknowledgement ack) {
    Responders responders = pipeline.responders();
    for (Alert page : responders.firing(List.of(id), Optional.empty())) {
      if (!DirectAlerts.isPage(page.labels())) {
        continue;
      }
      String comment = ack.comment().isEmpty() ? "." : ": " + ack.comment();
      end(
          page,
          page.annotations()
              .with(DESCRIPTION, "Answered by " + ack.by() + comment)
              .with(ANSWERED_BY, ack.by())
              .with(ANSWER, ack.comment()));
      List<Alert> about =
          responders.firing(
              page.annotations().find(ABOUT).map(Fingerprint::parse).stream().toList(),
              Optional.empty());
      if (!about.isEmpty()) {
        var _ =
            responders
                .notes()
                .add(
                    id.toString(),
                    about,
                    ack.by(),
                    "Answered the page to " + page.labels().get(DirectAlerts.RECEIVER) + comment);
      }
    }
  }

  /// The open and the recently answered pages from or to a scope, newest first.
  public List<Sent> recent(Optional<Scope> scope) {
    List<Outbox.Entry> failed =
        pipeline.notifications().outboxEntries().open().stream()
            .filter(each -> !each.outboxEntry().cause().isEmpty())
            .toList();
    return pages()
        .filter(alert -> !alert.annotations().has(PASSED_TO))
        .filter(alert ->
            scope
                .map(own ->
                    own.contains(alert.labels())
                        || own.values().contains(alert.annotations().get(AUTHORS_TEAM)))
                .orElse(true))
        .map(alert -> Sent.of(alert, failures(alert, failed, scope)))
        .sorted(Comparator.comparing(Sent::at).reversed())
        .toList();
  }

  /// An author from another team learns of a failure, but not its cause.
  private List<String> failures(Alert page, List<Outbox.Entry> failed, Optional<Scope> scope) {
    return failed.stream()
        .filter(each ->
            !page.isResolved(loop.now())
                && each.outboxEntry().firing().contains(page.fingerprint()))
        .map(each ->
            scope.isEmpty()
                    || pipeline
                        .onCallHost()
                        .reach()
                        .scopeOf(each.key().receiver())
                        .filter(scope.get()::includes)
                        .isPresent()
                ? each.key().place() + ": " + each.outboxEntry().cause()
                : "an integration has refused it")
        .distinct()
        .toList();
  }

  private Stream<Alert> pages() {
    return pipeline
        .views()
        .candidates(List.of(Matcher.equal(Labels.ALERT_NAME, DirectAlerts.PAGE)))
        .stream()
        .filter(alert -> DirectAlerts.isPage(alert.labels()));
  }
}
