package tocsin.server.ui.status;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tocsin.duration.DurationText;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;
import tocsin.server.shadow.Observation;
import tocsin.server.shadow.ReportQuery;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.shadow.ShadowReport;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.RouteText;
import tocsin.server.ui.page.SilenceNames;

/// `/shadow`: how Tocsin's notifications compare with Alertmanager's.
@Path("/shadow")
@Scoped(Scoping.REFUSED)
public final class ShadowPage {
  private static final String SECTION = "Shadow report";
  private static final int MAX_ROWS = 300;
  private static final Pattern SILENCE_ID =
      Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final String BRACED = "\\{(?:[^\"{}]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+}";
  private static final Pattern GROUP_KEY = Pattern.compile("\\{}(?:/" + BRACED + ")*+:" + BRACED);

  private final Optional<ShadowMode> shadow;
  private final SilenceService service;
  private final Rendering render;

  public ShadowPage(Optional<ShadowMode> shadow, SilenceService service, Rendering render) {
    this.shadow = shadow;
    this.service = service;
    this.render = render;
  }

  record Row(String result, String tone, Ago when, Observation sent, String group, String reason) {}

  record Model(
      boolean enabled,
      String since,
      String tolerance,
      List<String> warnings,
      List<Counter> counters,
      List<Row> rows,
      boolean hasMore) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    ReportQuery query;
    try {
      query = ReportQuery.parse(uri.getQueryParameters()::getFirst);
    } catch (IllegalArgumentException e) {
      return render.error(
          400, SECTION, "Invalid report parameter", String.valueOf(e.getMessage()), uri);
    }
    Object model = shadow.isEmpty() ? Map.of() : model(shadow.get().report(query), query);
    return render.answer(new Page("shadow", SECTION, SECTION, 10, model), uri, headers);
  }

  private Model model(ShadowReport report, ReportQuery query) throws InterruptedException {
    String since = DurationText.format(query.since());
    String tolerance = DurationText.format(query.tolerance());
    String link = "shadow?since=" + since + "&tolerance=" + tolerance;
    var counters = new ArrayList<Counter>();
    counters.add(
        new Counter(
            "all", report.rows().size(), link, query.result().isEmpty(), report.rows().isEmpty()));
    for (ShadowReport.Result result : ShadowReport.Result.values()) {
      int count = report.count(result);
      counters.add(
          new Counter(
              result.label(),
              count,
              link + "&result=" + result.label(),
              query.result().equals(Optional.of(result)),
              count == 0));
    }
    List<ShadowReport.Row> rows = query.select(report);
    List<ShadowReport.Row> shown = rows.stream().limit(MAX_ROWS).toList();
    Map<String, String> silenceNames =
        SilenceNames.of(
            RequestScope.current(),
            shown.stream()
                .flatMap(row -> SILENCE_ID.matcher(row.reason()).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet()),
            service);
    return new Model(
        true,
        since,
        tolerance,
        report.warnings(),
        counters,
        shown.stream().map(row -> row(row, silenceNames)).toList(),
        rows.size() > MAX_ROWS);
  }

  private Row row(ShadowReport.Row row, Map<String, String> silenceNames) {
    String tone =
        switch (row.result()) {
          case MATCHING -> "resolved";
          case MISSING -> "critical";
          case EXTRA, LATE -> "warning";
          case PENDING, DELIBERATE -> "other";
        };
    return new Row(
        row.result().label(),
        tone,
        Ago.of(row.notification().at(), service.now()),
        row.notification(),
        RouteText.group(row.notification().groupKey()),
        // Only a copy from Alertmanager has a diagnosis of Tocsin.
        reason(row.reason(), row.notification().fromAlertmanager() ? silenceNames : Map.of()));
  }

  /// Puts names in place of silence IDs, and matchers in place of group keys. Both are found by
  /// their own syntax, whatever the words around them.
  static String reason(String text, Map<String, String> silenceNames) {
    String grouped =
        GROUP_KEY
            .matcher(text)
            .replaceAll(key -> Matcher.quoteReplacement(RouteText.group(key.group())));
    return SILENCE_ID
        .matcher(grouped)
        .replaceAll(id ->
            Matcher.quoteReplacement(
                silenceNames.containsKey(id.group())
                    ? "by " + silenceNames.get(id.group())
                    : id.group()));
  }
}
