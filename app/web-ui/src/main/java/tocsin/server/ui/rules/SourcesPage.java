package tocsin.server.ui.rules;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import tocsin.config.settings.SourceProblem;
import tocsin.duration.DurationText;
import tocsin.rules.group.SourceGroups;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.sources.SourceReport;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/sources`: the senders of samples, with the silent ones first.
@Path("/sources")
@Scoped(Scoping.CONFINED)
public final class SourcesPage {
  private final Supplier<SourceReport> sources;
  private final Supplier<Instant> clock;
  private final Rendering render;

  record Model(List<String> problems, List<Row> sources, boolean any) {}

  record Row(
      String name,
      String state,
      String tone,
      List<Ago> last,
      String delay,
      String series,
      String fileCount,
      List<String> files,
      String rules) {}

  public SourcesPage(Supplier<SourceReport> sources, Supplier<Instant> clock, Rendering render) {
    this.sources = sources;
    this.clock = clock;
    this.render = render;
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    SourceReport report = sources.get().within(RequestScope.current());
    List<Row> rows =
        report.sources().stream()
            .sorted(Comparator.comparing(each -> each.state() != SourceReport.State.SILENT))
            .map(this::row)
            .toList();
    var model =
        new Model(
            report.problems().stream().map(SourceProblem::text).toList(), rows, !rows.isEmpty());
    return render.answer(new Page("sources", "Sources", "Sources", 5, model), uri, headers);
  }

  private Row row(SourceReport.Source source) {
    String tone =
        switch (source.state()) {
          case SENDING -> "resolved";
          case SILENT -> "critical";
          case WAITING, STOPPED -> "warning";
          case UNWATCHED, EXCLUDED, RETIRED -> "other";
        };
    return new Row(
        source.name(),
        source.state().label(),
        tone,
        source.lastSample().stream().map(at -> Ago.of(at, clock.get())).toList(),
        source
            .delay()
            .map(delay -> DurationText.format(delay.truncatedTo(ChronoUnit.SECONDS)))
            .orElse(""),
        String.format(Locale.ROOT, "%,d", source.series()),
        Phrases.count(source.files().size(), "file"),
        source.files(),
        Link.to("rules")
            .with("search", source.labels().isEmpty() ? "" : SourceGroups.prefixOf(source.labels()))
            .toString());
  }
}
