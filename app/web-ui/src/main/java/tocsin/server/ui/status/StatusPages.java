package tocsin.server.ui.status;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.integration.Degradation;
import tocsin.outbox.Health;
import tocsin.server.api.tocsin.Inbox;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.ReceiverHealth;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.member.services.Services;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.ui.alerts.Snapshot.NotificationGroup;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/cluster`, `/receivers` and `/status`.
@Path("/")
@Scoped(Scoping.CONFINED)
public final class StatusPages {
  private static final int MAX_RECEIVED = 50;

  private final ReceiverService receivers;
  private final TeamRouting routing;
  private final Supplier<ClusterOverview> cluster;
  private final Inbox inbox;
  private final Build build;
  private final Snapshots snapshots;
  private final Rendering render;

  public StatusPages(
      Services services,
      Supplier<ClusterOverview> cluster,
      Inbox inbox,
      Build build,
      Snapshots snapshots,
      Rendering render) {
    this.receivers = services.receivers();
    this.routing = services.routing();
    this.cluster = cluster;
    this.inbox = inbox;
    this.build = build;
    this.snapshots = snapshots;
    this.render = render;
  }

  record Receiver(String name, int groups, int alerts, String alertsHref, String href) {}

  /// A notification that the demo's receiver got.
  record Arrival(String id, Ago at, String receiver, String status, String title, String body) {}

  record Receivers(
      List<Receiver> receivers,
      List<IntegrationRow> integrations,
      List<Arrival> arrivals,
      boolean arrived) {}

  /// The health of one integration.
  ///
  /// @param state `healthy`, `failing` or `idle`
  record IntegrationRow(
      String place,
      String state,
      @Nullable Ago lastSuccess,
      int waiting,
      int dead,
      @Nullable Ago failedAt,
      String error,
      Optional<Ago> pausedUntil) {}

  record Fact(String name, String content) {}

  /// The status page.
  ///
  /// @param refused when the last reload failed; empty if it succeeded
  record Status(
      Ago started,
      List<Fact> versions,
      Optional<Ago> refused,
      List<String> overload,
      String configuration,
      boolean seesOwnFile,
      String ownFile,
      int members) {}

  @GET
  @Path("receivers")
  public Response receivers(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return render.answer(
        new Page("receivers", "Receivers", "Receivers", 5, receivers()), uri, headers);
  }

  @GET
  @Path("status")
  public Response status(@Context UriInfo uri, @Context HttpHeaders headers) {
    return render.answer(Page.still("status", "Status", "Status", status()), uri, headers);
  }

  @GET
  @Path("{page: cluster|members}")
  @Scoped(Scoping.REFUSED)
  public Response cluster(@Context UriInfo uri, @Context HttpHeaders headers) {
    return render.answer(new Page("cluster", "Cluster", "Cluster", 5, cluster.get()), uri, headers);
  }

  private Receivers receivers() throws InterruptedException {
    var groups = new HashMap<String, List<NotificationGroup>>();
    snapshots.latest().groups().stream()
        .collect(Collectors.groupingBy(NotificationGroup::receiver))
        .forEach((routed, own) ->
            Stream.concat(Stream.of(routed), receivers.reach().others(routed).stream())
                .forEach(name -> groups.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(own)));
    Set<String> detailed =
        receivers.monitored(RequestScope.current()).stream()
            .map(each -> each.name())
            .collect(Collectors.toSet());
    List<Receiver> rows =
        receivers.list(RequestScope.current()).stream()
            .map(view ->
                receiver(
                    view.name(),
                    groups.getOrDefault(view.name(), List.of()),
                    detailed.contains(view.name())))
            .toList();
    Instant now = receivers.now();
    List<Arrival> arrivals =
        inbox.notifications(RequestScope.current()).stream()
            .limit(MAX_RECEIVED)
            .map(each -> arrival(each, now))
            .toList();
    List<IntegrationRow> integrations =
        receivers.health(RequestScope.current()).stream()
            .map(line -> integrationRow(line, now))
            .toList();
    return new Receivers(rows, integrations, arrivals, !arrivals.isEmpty());
  }

  static IntegrationRow integrationRow(ReceiverHealth.Line line, Instant now) {
    Optional<Health.Failure> failure = line.health().lastFailure();
    boolean failing = line.health().failures() > 0;
    Optional<Degradation> degraded =
        failing ? Optional.empty() : line.degradations().stream().findFirst();
    return new IntegrationRow(
        line.place().toString(),
        failing ? "failing" : line.health().lastSuccess().isPresent() ? "healthy" : "idle",
        line.health().lastSuccess().map(at -> Ago.of(at, now)).orElse(null),
        Math.max(line.queued(), line.pending()),
        line.dead(),
        degraded
            .map(Degradation::at)
            .or(() -> failure.map(Health.Failure::at))
            .map(at -> Ago.of(at, now))
            .orElse(null),
        degraded
            .map(each -> "Degraded message: " + each.detail())
            .or(() -> failure.map(Health.Failure::cause))
            .orElse(""),
        line.pausedUntil().map(until -> Ago.of(until, now)));
  }

  /// @param detailed false for a receiver that a team shares with others, whose page it cannot see
  private static Receiver receiver(String name, List<NotificationGroup> groups, boolean detailed) {
    return new Receiver(
        name,
        groups.size(),
        groups.stream().mapToInt(group -> group.alerts().size()).sum(),
        Link.to("").with("receiver", name).toString(),
        detailed ? Link.to("receiver").with("name", name).toString() : "");
  }

  private static Arrival arrival(Inbox.Entry received, Instant now) {
    return new Arrival(
        "n" + Integer.toHexString(received.hashCode()),
        Ago.of(received.at(), now),
        received.receiver(),
        received.status(),
        received.title(),
        received.body());
  }

  private Status status() {
    var versions = new ArrayList<Fact>();
    build.versions().forEach((name, value) -> versions.add(new Fact(name, value)));
    Instant now = receivers.now();
    // The server's problems and tocsin.yml can name any team.
    boolean unconfined = Caller.current().grant(Role.VIEWER).flatMap(Grant::scope).isEmpty();
    return new Status(
        Ago.of(build.started(), now),
        versions,
        unconfined ? build.refused().get().map(at -> Ago.of(at, now)) : Optional.empty(),
        unconfined ? build.overload().get() : List.of(),
        routing.configuration(RequestScope.current()),
        unconfined,
        unconfined ? build.ownFile().get() : "",
        Math.max(1, cluster.get().count()));
  }
}
