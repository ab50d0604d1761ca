package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.explain.EventLine;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.HistorySearch;
import tocsin.server.explain.Parameters;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/// The cluster's alert history. [HistorySearch] defines the filters.
@Path("/api/tocsin/v1/history")
@Scoped(Scoping.CONFINED)
public final class HistoryResource {
    private static final int DEFAULT_LIMIT = 500;
    private static final int MAX_LIMIT = 10_000;
    private static final int EXPORT_PAGE = 5_000;

    private final ExplainSource source;
    private final QueryParsing requests;

    public HistoryResource(ExplainSource source, Function<String, Matcher> matchers) {
        this.source = source;
        this.requests = new QueryParsing(matchers, source::now);
    }

    /// The newest events as an array, oldest first. The header `X-Tocsin-Complete` is false if some
    /// may be missing.
    @GET
    public Response list(@Context UriInfo uri) throws InterruptedException {
        return requests.handle(
                uri,
                parameters -> {
                    int limit = limit(parameters);
                    var search = new HistorySearch(source, parameters);
                    HistorySearch.Page page = search.page("", limit);
                    boolean endedEarly = page.lines().size() < limit && !page.next().isEmpty();
                    Response body =
                            JsonAnswer.of(json -> {
                                json.writeStartArray();
                                write(json, page.lines().reversed());
                                json.writeEndArray();
                            });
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
                    var search = new HistorySearch(source, parameters);
                    HistorySearch.Page page =
                            search.page(parameters.text("cursor"), limit(parameters));
                    return events(search, page.next(), json -> write(json, page.lines()));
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
                    var search = new HistorySearch(source, parameters);
                    Response body =
                            events(
                                    search,
                                    "",
                                    json -> {
                                        String cursor = "";
                                        do {
                                            HistorySearch.Page page =
                                                    search.page(cursor, EXPORT_PAGE);
                                            write(json, page.lines());
                                            cursor = page.next();
                                        } while (!cursor.isEmpty());
                                    });
                    return Response.fromResponse(body)
                            .header(
                                    "Content-Disposition",
                                    "attachment; filename=\"tocsin-history.json\"")
                            .build();
                });
    }

    /// The fingerprints of the current and past alerts that match `filter`.
    @GET
    @Path("alerts")
    public Response alerts(@Context UriInfo uri) throws InterruptedException {
        return requests.handle(
                uri,
                parameters -> {
                    String[] found =
                            HistorySearch.matching(source, parameters.matchers()).stream()
                                    .map(Fingerprint::toString)
                                    .toArray(String[]::new);
                    return JsonAnswer.of(json -> json.writeArray(found, 0, found.length));
                });
    }

    private static Response events(HistorySearch search, String next, JsonAnswer.Part elements) {
        return JsonAnswer.of(json -> {
            json.disable(
                    JsonGenerator.Feature
                            .AUTO_CLOSE_JSON_CONTENT); // an aborted export must not look whole
            json.writeStartObject();
            JsonFields.completeness(json, search.warnings());
            JsonFields.unlessEmpty(json, "next", next);
            json.writeArrayFieldStart("events");
            elements.write(json);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private void write(JsonGenerator json, List<EventLine> lines) throws IOException {
        JsonFields.elements(json, lines, new ExplainJson(json, source.history()::host)::event);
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
