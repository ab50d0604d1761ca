package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.zip.DeflaterOutputStream;
import org.eclipse.jetty.http.QuotedQualityCSV;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Matcher;
import tocsin.promql.ScopedSource;
import tocsin.promql.source.SourceException;
import tocsin.server.http.Compression;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.Member;
import tocsin.storage.read.Exposition;
import tocsin.storage.read.FederatedSample;

/// `GET /federate`: the newest sample of each matching series, for a Prometheus to scrape.
@Path("/federate")
@Scoped(Scoping.CONFINED)
public final class FederateResource {
  private final Member member;
  private final Duration lookback;
  private final Function<String, List<Matcher>> selectors;

  /// Creates the resource.
  ///
  /// @param lookback how old a series' newest sample may be
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public FederateResource(
      Member member, Duration lookback, Function<String, List<Matcher>> selectors) {
    this.member = member;
    this.lookback = lookback;
    this.selectors = selectors;
  }

  /// Serves a scrape.
  @GET
  public Response get(
      @QueryParam("match[]") List<String> matches,
      @HeaderParam(HttpHeaders.ACCEPT) @Nullable String accept,
      @HeaderParam(HttpHeaders.ACCEPT_ENCODING) @Nullable String encodings) {
    var accepted = new QuotedQualityCSV();
    accepted.addValue(accept == null ? "" : accept);
    try {
      return respond(
          newest(matches.stream().map(selectors).toList()),
          Exposition.negotiate(accepted.getValues()),
          PromConventions.encoding(encodings));
    } catch (IllegalArgumentException e) {
      return ErrorShape.plain(400, "invalid match[]: " + e.getMessage() + "\n", List.of());
    } catch (SourceException e) {
      return ErrorShape.plain(500, e.getMessage() + "\n", List.of());
    }
  }

  private List<FederatedSample> newest(List<List<Matcher>> selections) throws SourceException {
    long now = member.clock().millis();
    return FederatedSample.select(
        ScopedSource.of(member.store().store(), RequestScope.current()),
        selections,
        now - lookback.toMillis(),
        now,
        ListedSeries.MEMORY);
  }

  private Response respond(List<FederatedSample> samples, Exposition format, String encoding) {
    StreamingOutput plain =
        out -> format.write(samples, member.config().settings().externalLabels(), out);
    StreamingOutput compressed =
        out -> {
          try (DeflaterOutputStream packed = Compression.of(encoding, out)) {
            plain.write(packed);
          }
        };

    return (encoding.isEmpty() ? Response.ok(plain) : Response.ok(compressed).encoding(encoding))
        .header(HttpHeaders.CONTENT_TYPE, format.contentType())
        .build();
  }
}
