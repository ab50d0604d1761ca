package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.List;
import java.util.function.Function;
import java.util.zip.DeflaterOutputStream;
import org.eclipse.jetty.http.QuotedQualityCSV;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Matcher;
import tocsin.promql.source.SourceException;
import tocsin.server.http.Compression;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `GET /federate`: the newest sample of each matching series, for a Prometheus to scrape.
@Path("/federate")
@Scoped(Scoping.CONFINED)
public final class FederateResource {
  private final Federation federation;
  private final Function<String, List<Matcher>> selectors;

  /// Creates the resource.
  ///
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public FederateResource(Federation federation, Function<String, List<Matcher>> selectors) {
    this.federation = federation;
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
          federation.select(matches.stream().map(selectors).toList(), accepted.getValues()),
          PromConventions.encoding(encodings));
    } catch (IllegalArgumentException e) {
      return ErrorShape.plain(400, "invalid match[]: " + e.getMessage() + "\n", List.of());
    } catch (SourceException e) {
      return ErrorShape.plain(500, e.getMessage() + "\n", List.of());
    }
  }

  private static Response respond(Federation.Page page, String encoding) {
    StreamingOutput compressed =
        out -> {
          try (DeflaterOutputStream packed = Compression.of(encoding, out)) {
            page.body().writeTo(packed);
          }
        };
    StreamingOutput plain = page.body()::writeTo;
    return (encoding.isEmpty() ? Response.ok(plain) : Response.ok(compressed).encoding(encoding))
        .header(HttpHeaders.CONTENT_TYPE, page.contentType())
        .build();
  }
}
