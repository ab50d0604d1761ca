package tocsin.server.api.tocsin;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.core.UriInfo;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.explain.EventLine;
import tocsin.server.explain.HistoryCsv;
import tocsin.server.explain.HistorySearch;
import tocsin.server.explain.IncidentTimeline;
import tocsin.server.explain.Parameters;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.responses.EventPageResponse;
import tocsin.server.responses.TimelineResponse;

/// The cluster's alert history. [HistorySearch] defines the filters.
@Path("/api/tocsin/v1/history")
@Scoped(Scoping.CONFINED)
public final class HistoryResource {
  private static final int DEFAULT_LIMIT = 500;
  private static final int MAX_LIMIT = 10_000;
  private static final int EXPORT_PAGE = 5_000;

  private final Explanations explanations;
  private final QueryParsing requests;

  public HistoryResource(Explanations explanations, Function<String, Matcher> matchers) {
    this.explanations = explanations;
    this.requests = new QueryParsing(matchers, explanations::now);
  }

  /// The newest events as an array, oldest first. The header `X-Tocsin-Complete` is false if some
  /// may be missing.
  @GET
  public Response list(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          int limit = limit(parameters);
          var search = new HistorySearch(explanations.source(RequestScope.current()), parameters);
          HistorySearch.Page page = search.page("", limit);
          boolean endedEarly = page.lines().size() < limit && !page.next().isEmpty();
          Response body =
              JsonAnswer.of(Lists.transform(page.lines().reversed(), ExplainResponses::event));
          return Response.fromResponse(body)
              .header("X-Tocsin-Complete", search.warnings().isEmpty() && !endedEarly)
              .build();
        });
  }

  /// One page of events, newest first. Pass its `next` as `cursor` for the following page.
  @GET
  @Path("events")
  public Response page(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          parameters.requireOrderedRange();
          var search = new HistorySearch(explanations.source(RequestScope.current()), parameters);
          HistorySearch.Page page = search.page(parameters.text("cursor"), limit(parameters));
          return events(search, page.next(), page.lines());
        });
  }

  /// Streams all matching events as a download, newest first.
  @GET
  @Path("export")
  public Response export(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          parameters.requireOrderedRange();
          var search = new HistorySearch(explanations.source(RequestScope.current()), parameters);
          String format = parameters.text("format").isEmpty() ? "json" : parameters.text("format");
          Response body =
              switch (format) {
                case "json" -> events(search, "", () -> allLines(search));
                case "csv" -> csv(search);
                default -> throw new IllegalArgumentException("format: expected json or csv");
              };
          return Response.fromResponse(body)
              .header(
                  "Content-Disposition", "attachment; filename=\"tocsin-history." + format + "\"")
              .build();
        });
  }

  private static Response csv(HistorySearch search) {
    StreamingOutput stream =
        bytes -> {
          var out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
          HistoryCsv.write(search, out);
          out.flush();
        };
    return Response.ok(stream, "text/csv; charset=utf-8")
        .header("Cache-Control", "no-store")
        .build();
  }

  /// The timeline of the alerts that match.
  @GET
  @Path("timeline")
  public Response timeline(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          IncidentTimeline timeline =
              IncidentTimeline.of(explanations.source(RequestScope.current()), parameters);
          return JsonAnswer.of(
              new TimelineResponse(
                  timeline.warnings(),
                  Lists.transform(
                      timeline.rows(),
                      row ->
                          new TimelineResponse.Row(
                              row.at(),
                              row.lastAt(),
                              row.type(),
                              row.alerts(),
                              row.receiver(),
                              row.summary(),
                              row.count())),
                  timeline.markdown()));
        });
  }

  /// The fingerprints of the current and past alerts that match `filter`.
  @GET
  @Path("alerts")
  public Response alerts(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          return JsonAnswer.of(
              HistorySearch.matching(
                      explanations.source(RequestScope.current()), parameters.matchers())
                  .stream()
                  .map(Fingerprint::toString)
                  .toList());
        });
  }

  private static Response events(HistorySearch search, String next, Iterable<EventLine> lines) {
    List<String> warnings = search.warnings();
    return JsonAnswer.of(
        new EventPageResponse(
            warnings.isEmpty(),
            warnings,
            next,
            Iterables.transform(lines, ExplainResponses::event)));
  }

  /// Fetches a page only when the one before has been consumed.
  private static Iterator<EventLine> allLines(HistorySearch search) {
    return Iterators.concat(
        new AbstractIterator<Iterator<EventLine>>() {
          private HistorySearch.@Nullable Page page;

          @Override
          protected @Nullable Iterator<EventLine> computeNext() {
            if (page != null && page.next().isEmpty()) {
              return endOfData();
            }
            page = search.page(page == null ? "" : page.next(), EXPORT_PAGE);
            return page.lines().iterator();
          }
        });
  }

  private static int limit(Parameters parameters) {
    String text = parameters.text("limit");
    if (text.isEmpty()) {
      return DEFAULT_LIMIT;
    }
    if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > MAX_LIMIT) {
      throw new IllegalArgumentException(
          "limit: expected a number from 1 to " + MAX_LIMIT + ", got " + text);
    }
    return Integer.parseInt(text);
  }
}
