package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;

/// The pages that people send to a receiver. Each is one of the [DirectAlerts], and fires until
/// somebody acknowledges it. Confined to the pipeline's loop.
public final class PagesByHand {
  private static final Duration LIFETIME = Duration.ofDays(7);
  private static final String FROM = "from";
  private static final String SUMMARY = "summary";
  private static final String DESCRIPTION = "description";

  // The built-in layout leaves out the names that begin with two underscores.
  private static final String ABOUT = "__about__";
  private static final String AUTHORS_TEAM = "__team__";
  private static final String ANSWERED_BY = "__answered_by__";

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
  public record Sent(
      Fingerprint alert, String receiver, String by, String note, Instant at, String answeredBy) {
    static Sent of(Alert alert) {
      return new Sent(
          alert.fingerprint(),
          alert.labels().get(DirectAlerts.RECEIVER),
          alert.labels().get(FROM),
          alert.annotations().get(SUMMARY),
          alert.startsAt(),
          alert.annotations().get(ANSWERED_BY));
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
    String subject = request.about().map(alert -> " about " + alert.name()).orElse("");
    var annotations =
        Map.of(
            SUMMARY, request.note(),
            DESCRIPTION,
                "%s is paging you%s. Acknowledge this to answer. Otherwise it expires at %s."
                    .formatted(
                        request.by(), subject, now.plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS)),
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
        .thenApply(refused -> Optional.of(Sent.of(page)).filter(_ -> refused == 0));
  }

  /// The page belongs to those who must answer it, as far as the configuration says who they are.
  private Optional<Scope> team(Request request) {
    var routed = new ArrayList<Scope>();
    List<String> names =
        Stream.concat(
                request.scope().map(Scope::label).stream(),
                pipeline.responders().takenGroups().teamLabels().reversed().stream())
            .toList();
    pipeline
        .config()
        .route()
        .walk(route -> {
          for (Matcher each :
              route.receiver().equals(request.receiver()) ? route.matchers() : List.<Matcher>of()) {
            if (each.type() == MatchType.EQUAL
                && each.name().equals(names.getFirst())
                && !each.value().isEmpty()) {
              routed.add(Scope.of(each.name(), each.value()));
            }
          }
        });
    return pipeline
        .onCallHost()
        .reach()
        .scopeOf(request.receiver())
        .or(() -> routed.stream().findFirst())
        .or(() -> authorsTeam(request));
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
      Labels annotations =
          page.annotations()
              .with(DESCRIPTION, "Answered by " + ack.by() + comment)
              .with(ANSWERED_BY, ack.by());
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
    return pipeline
        .views()
        .candidates(List.of(Matcher.equal(Labels.ALERT_NAME, DirectAlerts.PAGE)))
        .stream()
        .filter(alert -> DirectAlerts.isPage(alert.labels()))
        .filter(alert ->
            scope
                .map(own ->
                    own.contains(alert.labels())
                        || own.values().contains(alert.annotations().get(AUTHORS_TEAM)))
                .orElse(true))
        .map(Sent::of)
        .sorted(Comparator.comparing(Sent::at).reversed())
        .toList();
  }
}
