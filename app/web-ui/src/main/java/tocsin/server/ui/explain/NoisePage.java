package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tocsin.pipeline.DeliveryStatus;
import tocsin.server.explain.NoiseAnalysis;
import tocsin.server.explain.NoiseReport;
import tocsin.server.explain.NoiseReport.Count;
import tocsin.server.explain.Parameters;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// The noise report, with bar charts.
@Path("/noise")
@Scoped(Scoping.CONFINED)
public final class NoisePage {
  private static final int MAX_RULES = 200;

  private final Explanations explanations;
  private final Rendering render;

  public NoisePage(Explanations explanations, Rendering render) {
    this.explanations = explanations;
    this.render = render;
  }

  record Model(Map<String, String> form, String problem, Optional<Figures> figures) {}

  record Figures(
      String summary,
      List<String> warnings,
      String toAcknowledge,
      String toResolve,
      int unacknowledged,
      List<Chart> charts,
      List<RuleRow> rules,
      boolean moreRules,
      List<Bar> receivers,
      List<Bar> people,
      boolean hasPeople,
      List<FlappingRow> flapping) {}

  record Chart(String heading, int width, int peak, List<Bar> bars, String first, String last) {}

  /// @param peak the largest count in its chart or table
  record Bar(int index, Count count, int peak) {}

  record RuleRow(
      NoiseReport.Rule rule, Bar bar, String explain, String toAcknowledge, String toResolve) {}

  record FlappingRow(String name, String fingerprint, List<AlertRow.Chip> chips, int flaps) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var parameters = new Parameters(uri.getQueryParameters(), _ -> List.of(), explanations.now());
    Model model;
    try {
      model =
          new Model(
              parameters.asTyped(),
              "",
              Optional.of(
                  figures(
                      NoiseAnalysis.report(
                          explanations.source(RequestScope.current()), parameters))));
    } catch (IllegalArgumentException e) {
      model = new Model(parameters.asTyped(), String.valueOf(e.getMessage()), Optional.empty());
    }
    return render.answer(
        model.problem().isEmpty() ? 200 : 400,
        Page.still("noise", "Noise", "Noise", model),
        uri,
        headers);
  }

  private static Figures figures(NoiseReport report) {
    List<Bar> rules =
        bars(report.rules().stream().limit(MAX_RULES).map(NoiseReport.Rule::count).toList());
    return new Figures(
        report.summary(),
        report.warnings(),
        timing(report.timeToAcknowledge()),
        timing(report.timeToResolve()),
        report.unacknowledged(),
        List.of(
            chart("Notifications by day", report.days()),
            chart("Notifications by hour of the day", report.hours())),
        rules.stream().map(bar -> row(report.rules().get(bar.index()), bar)).toList(),
        report.rules().size() > MAX_RULES,
        bars(report.receivers()),
        bars(report.people()),
        !report.people().isEmpty(),
        report.flapping().stream()
            .map(each ->
                new FlappingRow(
                    DeliveryStatus.name(each.labels()),
                    each.labels().fingerprint().toString(),
                    AlertRow.chips(each.labels(), AlertQuery.ALL),
                    each.flaps()))
            .toList());
  }

  private static RuleRow row(NoiseReport.Rule rule, Bar bar) {
    return new RuleRow(
        rule,
        bar,
        ReportView.explainLink(rule.count().name()),
        timing(rule.timeToAcknowledge()),
        timing(rule.timeToResolve()));
  }

  private static Chart chart(String heading, List<Count> counts) {
    List<Bar> bars = bars(counts);
    return new Chart(
        heading,
        bars.size(),
        bars.getFirst().peak(),
        bars,
        counts.getFirst().name(),
        counts.getLast().name());
  }

  private static List<Bar> bars(List<Count> counts) {
    int peak = counts.stream().mapToInt(Count::notifications).reduce(1, Math::max);
    return IntStream.range(0, counts.size())
        .mapToObj(i -> new Bar(i, counts.get(i), peak))
        .toList();
  }

  private static String timing(Optional<NoiseReport.Timing> timing) {
    return timing
        .map(each -> Ago.length(each.median()) + " (p90 " + Ago.length(each.p90()) + ")")
        .orElse("none");
  }
}
