package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.explain.IncidentTimeline;
import tocsin.server.explain.Parameters;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Rendering;

/// `/timeline`: the incident of a group, or of any other alerts that matchers select.
@Path("/timeline")
@Scoped(Scoping.CONFINED)
public final class TimelinePage {
  private final Explanations explanations;
  private final Function<String, List<Matcher>> matchers;
  private final Rendering render;

  public TimelinePage(
      Explanations explanations, Function<String, List<Matcher>> matchers, Rendering render) {
    this.explanations = explanations;
    this.matchers = matchers;
    this.render = render;
  }

  record Step(Ago ago, IncidentTimeline.Row row, Optional<Ago> last) {}

  record Model(
      Map<String, String> form,
      String problem,
      List<Step> steps,
      List<String> warnings,
      String markdown) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var parameters =
        new Parameters(
            uri.getQueryParameters(), matchers, explanations.now(), HistoryPage.FIELD_NAMES);
    Model model;
    try {
      IncidentTimeline timeline =
          IncidentTimeline.of(explanations.source(RequestScope.current()), parameters);
      model =
          new Model(
              parameters.asTyped(),
              "",
              timeline.rows().stream().map(this::step).toList(),
              timeline.warnings(),
              timeline.rows().isEmpty() ? "" : timeline.markdown());
    } catch (IllegalArgumentException e) {
      model =
          new Model(parameters.asTyped(), String.valueOf(e.getMessage()), List.of(), List.of(), "");
    }
    return render.answer(
        Rendering.Page.still("incident", "Timeline", "History", model), uri, headers);
  }

  private Step step(IncidentTimeline.Row row) {
    Instant now = explanations.now();
    return new Step(
        Ago.of(row.at(), now),
        row,
        row.count() > 1 ? Optional.of(Ago.of(row.lastAt(), now)) : Optional.empty());
  }
}
