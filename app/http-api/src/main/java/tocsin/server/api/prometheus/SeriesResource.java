package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.collect.Ordering;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import tocsin.config.web.Role;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Quoting;
import tocsin.promql.ScopedSource;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.server.http.ListingMemory;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.ingest.Metadata;

/// `/series`, `/labels`, `/label/{name}/values` and `/metadata`.
@Path("/api/v1")
@Scoped(Scoping.CONFINED)
public final class SeriesResource {
  private static final List<String> TRUNCATED = List.of("results truncated due to limit");

  private static final long TEXT_BYTES = 96;

  private final SeriesSource source;
  private final Function<String, List<Matcher>> selectors;
  private final Metadata metadata;

  /// Creates the resource.
  ///
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public SeriesResource(
      SeriesSource source, Function<String, List<Matcher>> selectors, Metadata metadata) {
    this.source = source;
    this.selectors = selectors;
    this.metadata = metadata;
  }

  private SeriesSource source() {
    return ScopedSource.of(source, RequestScope.current());
  }

  /// The label sets that match any of the selectors.
  @GET
  @Path("series")
  public Response series(@Context UriInfo uri) {
    return series(Parameters.of(uri));
  }

  /// Also accepts form parameters.
  @POST
  @RequiresRole(Role.VIEWER)
  @Path("series")
  public Response series(@Context UriInfo uri, InputStream form) throws IOException {
    return series(Parameters.of(uri, form));
  }

  private Response series(Parameters parameters) {
    if (parameters.all("match[]").isEmpty()) {
      throw PromException.badData("no match[] parameter provided");
    }
    long after = after(parameters);
    long to = until(parameters);
    int limit = parameters.limit();
    var found = new ArrayList<Labels>();
    // Each selection is sorted, so its first series are enough, and one more shows a truncation.
    forEach(
        parameters,
        selection ->
            selection.stream()
                .filter(series -> series.mayHold(after, to))
                .limit(limit == 0 ? Long.MAX_VALUE : limit + 1L)
                .forEach(series -> found.add(series.labels())));
    return limited(
        parameters.all("match[]").size() == 1 ? found : found.stream().sorted().distinct().toList(),
        limit,
        (json, all) -> {
          json.writeStartArray();
          for (Labels labels : all) {
            RuleWriter.labels(json, labels);
          }
          json.writeEndArray();
        });
  }

  /// The names of labels.
  @GET
  @Path("labels")
  public Response labels(@Context UriInfo uri) {
    return labels(Parameters.of(uri));
  }

  /// Also accepts form parameters.
  @POST
  @RequiresRole(Role.VIEWER)
  @Path("labels")
  public Response labels(@Context UriInfo uri, InputStream form) throws IOException {
    return labels(Parameters.of(uri, form));
  }

  private Response labels(Parameters parameters) {
    return listed(
        parameters,
        source()::names,
        (labels, each) -> labels.forEachLabel((name, _) -> each.accept(name)));
  }

  /// The values of a label.
  @GET
  @Path("label/{name}/values")
  public Response values(@Context UriInfo uri, @PathParam("name") String escaped) {
    Parameters parameters = Parameters.of(uri);
    String name = EscapedName.read(escaped);
    if (!LabelNames.isUtf8(name)) {
      throw PromException.badData("invalid label name: " + Quoting.quote(name));
    }
    return listed(
        parameters,
        (from, to) -> source().values(name, from, to),
        (labels, each) -> labels.find(name).ifPresent(each));
  }

  /// Reads names or values from the index, if the source supports that.
  private interface IndexLookup {
    Optional<Set<String>> in(long fromExclusive, long toInclusive) throws SourceException;
  }

  /// Lists sorted names or values. Autocompletion sends no matchers, and is served from the index.
  private Response listed(
      Parameters parameters, IndexLookup known, BiConsumer<Labels, Consumer<String>> ofSeries) {
    long after = after(parameters);
    long to = until(parameters);
    if (parameters.all("match[]").isEmpty()) {
      try {
        Optional<Set<String>> all = known.in(after, to);
        if (all.isPresent()) {
          ListingMemory.reserve(TEXT_BYTES * all.get().size());
          return sorted(all.get(), parameters.limit());
        }
      } catch (SourceException e) {
        throw failed(e);
      }
    }
    var texts = new HashSet<String>();
    forEach(
        parameters,
        selection -> {
          for (Series series : selection) {
            // Looking at a series' chunks takes its lock, and most series have nothing new.
            ofSeries.accept(
                series.labels(),
                text -> {
                  if (!texts.contains(text) && series.mayHold(after, to)) {
                    texts.add(text);
                  }
                });
          }
        });
    return sorted(texts, parameters.limit());
  }

  private static Response sorted(Set<String> texts, int limit) {
    int wanted = limit == 0 || limit >= texts.size() ? texts.size() : limit + 1;
    return limited(Ordering.from(Labels.BYTE_ORDER).leastOf(texts, wanted), limit, Envelope::texts);
  }

  private static long after(Parameters parameters) {
    return parameters
        .time("start")
        .map(at -> Math.max(at.toEpochMilli(), Long.MIN_VALUE + 1) - 1)
        .orElse(Long.MIN_VALUE);
  }

  private static long until(Parameters parameters) {
    return parameters.time("end").map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
  }

  private static PromException failed(SourceException e) {
    return new PromException(PromException.Kind.EXECUTION, String.valueOf(e.getMessage()));
  }

  /// Metric metadata.
  @GET
  @Path("metadata")
  public Response metadata(@Context UriInfo uri) {
    Parameters parameters = Parameters.of(uri);
    int limit = count(parameters, "limit");
    int each = count(parameters, "limit_per_metric");
    String metric = parameters.text("metric");
    return Envelope.data(json -> {
      json.writeStartObject();
      int written = 0;
      for (var entry :
          RequestScope.current().map(metadata::all).orElseGet(metadata::all).entrySet()) {
        boolean wanted = metric.isEmpty() || metric.equals(entry.getKey());
        if (wanted && (limit < 0 || written < limit)) {
          written++;
          json.writeFieldName(entry.getKey());
          descriptions(json, entry.getValue(), each);
        }
      }
      json.writeEndObject();
    });
  }

  /// An optional limit; negative for none.
  private static int count(Parameters parameters, String name) {
    String text = parameters.text(name);
    if (text.isEmpty()) {
      return -1;
    }
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException _) {
      throw PromException.badData(name + " must be a number");
    }
  }

  private static void descriptions(JsonGenerator json, List<Metadata.Description> all, int most)
      throws IOException {
    json.writeStartArray();
    int end = most <= 0 ? all.size() : Math.min(most, all.size());
    for (int i = 0; i < end; i++) {
      json.writeStartObject();
      json.writeStringField("type", all.get(i).type());
      json.writeStringField("unit", all.get(i).unit());
      json.writeStringField("help", all.get(i).help());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /// Visits the selection of each `match[]`. Callers keep the series that have a chunk in the
  /// range. Prometheus does the same for `/series`, but lists the names and values of whole blocks.
  private void forEach(Parameters parameters, Consumer<List<Series>> each) {
    long after = after(parameters);
    long to = until(parameters);
    List<List<Matcher>> all = new ArrayList<>();
    for (String text : parameters.all("match[]")) {
      all.add(matchers(text));
    }
    if (all.isEmpty()) {
      all.add(List.of());
    }
    if (nothingIn(after, to)) {
      return;
    }
    for (List<Matcher> matchers : all) {
      try (var selector = source().prepare(matchers)) {
        each.accept(ListedSeries.select(selector, after, to));
      } catch (SourceException e) {
        throw failed(e);
      }
    }
  }

  /// Avoids visiting every series for a range without data.
  private boolean nothingIn(long after, long to) {
    try {
      return source().names(after, to).filter(Set::isEmpty).isPresent();
    } catch (SourceException e) {
      throw failed(e);
    }
  }

  private List<Matcher> matchers(String text) {
    List<Matcher> matchers;
    try {
      matchers = selectors.apply(text);
    } catch (IllegalArgumentException e) {
      throw PromException.parameter("match[]", String.valueOf(e.getMessage()));
    }
    if (matchers.stream().allMatch(matcher -> matcher.matches(""))) {
      throw PromException.parameter(
          "match[]", "match[] must contain at least one non-empty matcher");
    }
    return matchers;
  }

  private interface Writing<T> {
    void write(JsonGenerator json, Collection<T> all) throws IOException;
  }

  private static <T> Response limited(Collection<T> found, int limit, Writing<T> writing) {
    if (limit == 0 || found.size() <= limit) {
      return Envelope.data(json -> writing.write(json, found));
    }
    List<T> kept = found.stream().limit(limit).toList();
    return Envelope.data(json -> writing.write(json, kept), TRUNCATED, List.of());
  }
}
