package tocsin.server.ui.status;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.labels.Scope;
import tocsin.quota.Limit;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamStatus;
import tocsin.server.teams.TeamUsage;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// What each team uses of its limits, and its configuration that was rejected.
@Path("/teams")
@Scoped(Scoping.CONFINED)
public final class TeamsPage {
  private static final int REFRESH_SECONDS = 15;

  /// A limit is marked for this long after it has refused something.
  private static final Duration RECENT = Duration.ofMinutes(10);

  private final TeamStatus status;
  private final Supplier<Instant> clock;
  private final Rendering render;

  record Model(List<Rejected> rejected, List<Row> teams) {
    boolean hasRejected() {
      return !rejected.isEmpty();
    }

    boolean hasTeams() {
      return !teams.isEmpty();
    }
  }

  record Rejected(String id, String team, String reason, Ago since, boolean lastValidRuns) {}

  record Row(String team, List<Cell> cells) {}

  /// @param maximum empty for no limit
  record Cell(String heading, String key, String used, String maximum, boolean reached) {}

  public TeamsPage(TeamStatus status, Supplier<Instant> clock, Rendering render) {
    this.status = status;
    this.clock = clock;
    this.render = render;
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    var model =
        new Model(
            status.rejections(scope).stream().map(this::rejected).toList(),
            status.usage(scope).stream().map(this::row).toList());
    return render.answer(new Page("teams", "Teams", "Teams", REFRESH_SECONDS, model), uri, headers);
  }

  private Rejected rejected(Rejection each) {
    return new Rejected(
        each.id(),
        each.owner().map(Scope::toString).orElse(""),
        each.reason(),
        Ago.of(each.since(), clock.get()),
        each.lastValidRuns());
  }

  private Row row(TeamUsage team) {
    return new Row(team.name(), team.amounts().stream().map(this::cell).toList());
  }

  private Cell cell(TeamUsage.Amount amount) {
    boolean recently =
        amount
            .reached()
            .filter(reached -> reached.last().plus(RECENT).isAfter(clock.get()))
            .isPresent();
    boolean limited = amount.maximum() > 0;
    return new Cell(
        heading(amount.limit()),
        amount.limit().key(),
        number(amount.used()),
        limited ? number(amount.maximum()) : "",
        limited && (recently || amount.used() >= amount.maximum()));
  }

  private static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  private static String heading(Limit limit) {
    return switch (limit) {
      case SERIES -> "Series";
      case ALERTS -> "Alerts";
      case SILENCES -> "Silences";
      case RULES -> "Rules";
      case CONCURRENT_RULES -> "Rules running now";
      case CONFIG_BYTES -> "Configuration bytes";
      case NOTIFICATIONS_PER_MINUTE -> "Notifications a minute";
    };
  }
}
