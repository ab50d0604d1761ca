package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tocsin.config.web.Role;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ast.Expr;
import tocsin.promql.parse.ParseException;
import tocsin.rules.promql.Selectors;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.Exemplars.OfSeries;
import tocsin.storage.local.LocalStore;
import tocsin.storage.match.ValueTest;

/// `/query_exemplars`: the exemplars of the series that a query selects.
@Path("/api/v1/query_exemplars")
@Scoped(Scoping.CONFINED)
public final class ExemplarsResource {
  private final LocalStore store;
  private final Function<String, Expr> parser;

  /// Creates the resource.
  ///
  /// @param parser parses an expression, or throws [ParseException]
  public ExemplarsResource(LocalStore store, Function<String, Expr> parser) {
    this.store = store;
    this.parser = parser;
  }

  /// Returns the matching exemplars.
  @GET
  public Response query(@Context UriInfo uri) {
    return answer(Parameters.of(uri));
  }

  /// Also accepts form parameters.
  @POST
  @RequiresRole(Role.VIEWER)
  public Response query(@Context UriInfo uri, InputStream form) throws IOException {
    return answer(Parameters.of(uri, form));
  }

  private Response answer(Parameters parameters) {
    long from = parameters.time("start").map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
    long to = parameters.time("end").map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    if (to < from) {
      throw PromException.badData("end timestamp must not be before start timestamp");
    }
    List<List<Matcher>> selections;
    try {
      // `info` adds an implicit selector without matchers.
      selections =
          Selectors.of(parser.apply(parameters.text("query"))).stream()
              .filter(each -> !each.isEmpty())
              .toList();
    } catch (ParseException e) {
      throw PromException.badData(String.valueOf(e.getMessage()));
    }
    if (selections.isEmpty()) {
      return Response.noContent().build();
    }
    Optional<Scope> scope = RequestScope.current();
    List<OfSeries> found =
        store.exemplars().find(selections.stream().map(ValueTest::of).toList(), from, to).stream()
            .filter(each -> scope.isEmpty() || scope.get().contains(each.series()))
            .toList();
    return Envelope.data(json -> {
      json.writeStartArray();
      for (OfSeries series : found) {
        json.writeStartObject();
        json.writeFieldName("seriesLabels");
        RuleWriter.labels(json, series.series());
        json.writeArrayFieldStart("exemplars");
        exemplars(json, series.exemplars());
        json.writeEndArray();
        json.writeEndObject();
      }
      json.writeEndArray();
    });
  }

  private static void exemplars(JsonGenerator json, List<Exemplar> exemplars) throws IOException {
    for (Exemplar each : exemplars) {
      json.writeStartObject();
      json.writeFieldName("labels");
      RuleWriter.labels(json, each.labels());
      json.writeStringField("value", Numbers.sample(each.value()));
      json.writeFieldName("timestamp");
      json.writeNumber(Numbers.time(each.timestampMillis()));
      json.writeEndObject();
    }
  }
}
