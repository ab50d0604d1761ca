package tocsin.server.ui.status;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.duration.DurationText;
import tocsin.server.shadow.Observation;
import tocsin.server.shadow.ReportQuery;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.shadow.ShadowReport;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// `/shadow`: how Tocsin's notifications compare with Alertmanager's.
@Path("/shadow")
public final class ShadowPage {
    private static final int MAX_ROWS = 300;

    private final Optional<ShadowMode> shadow;
    private final Supplier<Instant> clock;
    private final Rendering render;

    public ShadowPage(Optional<ShadowMode> shadow, Supplier<Instant> clock, Rendering render) {
        this.shadow = shadow;
        this.clock = clock;
        this.render = render;
    }

    record Row(String result, String tone, Ago when, Observation sent, String reason) {}

    record Model(
            boolean enabled,
            String since,
            String tolerance,
            List<String> warnings,
            List<Counter> counters,
            List<Row> rows,
            boolean hasMore) {}

    /// The notices that every page shows in shadow mode.
    public static List<Banner.Check> checks(Optional<ShadowMode> shadow) {
        return List.of(
                () ->
                        shadow.map(_ ->
                                Banner.Notice.warning(
                                        "Shadow mode: no notifications are sent. View the report",
                                        "shadow")),
                () ->
                        shadow.flatMap(ShadowMode::problem)
                                .map(problem -> Banner.Notice.critical(problem, "shadow")));
    }

    @GET
    public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
        ReportQuery query;
        try {
            query = ReportQuery.parse(uri.getQueryParameters()::getFirst);
        } catch (IllegalArgumentException e) {
            return render.error(
                    400, "Status", "Invalid report parameter", String.valueOf(e.getMessage()), uri);
        }
        Object model = shadow.isEmpty() ? Map.of() : model(shadow.get().report(query), query);
        return render.answer(
                new Page("shadow", "Shadow report", "Status", 10, model), uri, headers);
    }

    private Model model(ShadowReport report, ReportQuery query) {
        String since = DurationText.format(query.since());
        String tolerance = DurationText.format(query.tolerance());
        String link = "shadow?since=" + since + "&tolerance=" + tolerance;
        var counters = new ArrayList<Counter>();
        counters.add(
                new Counter(
                        "all",
                        report.rows().size(),
                        link,
                        query.result().isEmpty(),
                        report.rows().isEmpty()));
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
        return new Model(
                true,
                since,
                tolerance,
                report.warnings(),
                counters,
                rows.stream().limit(MAX_ROWS).map(this::row).toList(),
                rows.size() > MAX_ROWS);
    }

    private Row row(ShadowReport.Row row) {
        String tone =
                switch (row.result()) {
                    case MATCHING -> "resolved";
                    case MISSING -> "critical";
                    case EXTRA, LATE -> "warning";
                    case PENDING -> "other";
                };
        return new Row(
                row.result().label(),
                tone,
                Ago.of(row.notification().at(), clock.get()),
                row.notification(),
                row.reason());
    }
}
