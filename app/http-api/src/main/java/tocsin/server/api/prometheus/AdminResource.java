package tocsin.server.api.prometheus;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tocsin.config.web.Role;
import tocsin.labels.Matcher;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.storage.local.LocalStore;

/// `/admin/tsdb`: deletion and snapshots, behind `--web.enable-admin-api`.
@Path("/api/v1/admin/tsdb")
@RequiresRole(Role.ADMIN)
@Scoped(Scoping.REFUSED)
public final class AdminResource {
  private final LocalStore store;
  private final SampleIngestion ingestion;
  private final boolean enabled;
  private final Function<String, List<Matcher>> selectors;

  /// Creates the resource.
  ///
  /// @param enabled whether the flag is set
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public AdminResource(
      LocalStore store,
      SampleIngestion ingestion,
      boolean enabled,
      Function<String, List<Matcher>> selectors) {
    this.store = store;
    this.ingestion = ingestion;
    this.enabled = enabled;
    this.selectors = selectors;
  }

  private void requireEnabled() {
    if (!enabled) {
      throw new PromException(PromException.Kind.UNAVAILABLE, "admin APIs disabled");
    }
  }

  /// Deletes samples.
  @POST
  @Path("delete_series")
  public Response delete(@Context UriInfo uri, InputStream form) throws IOException {
    requireEnabled();
    Parameters parameters = Parameters.of(uri, form);
    if (parameters.all("match[]").isEmpty()) {
      throw PromException.badData("no match[] parameter provided");
    }
    long from = parameters.time("start").map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
    long to = parameters.time("end").map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    List<List<Matcher>> all = new ArrayList<>();
    for (String text : parameters.all("match[]")) {
      all.add(matchers(text));
    }
    for (List<Matcher> matchers : all) {
      done(() -> ingestion.delete(matchers, from, to));
    }
    return Response.noContent().build();
  }

  private List<Matcher> matchers(String text) {
    try {
      return selectors.apply(text);
    } catch (IllegalArgumentException e) {
      throw PromException.parameter("match[]", String.valueOf(e.getMessage()));
    }
  }

  /// Like [#delete], for `PUT`.
  @PUT
  @Path("delete_series")
  public Response deleteByPut(@Context UriInfo uri, InputStream form) throws IOException {
    return delete(uri, form);
  }

  /// Frees the disk space of deleted samples.
  @POST
  @Path("clean_tombstones")
  public Response clean() {
    requireEnabled();
    done(() -> store.cleanTombstones(Instant.now()));
    return Response.noContent().build();
  }

  /// Like [#clean], for `PUT`.
  @PUT
  @Path("clean_tombstones")
  public Response cleanByPut() {
    return clean();
  }

  /// Takes a snapshot.
  @POST
  @Path("snapshot")
  public Response snapshot(@Context UriInfo uri, InputStream form) throws IOException {
    requireEnabled();
    String skip = Parameters.of(uri, form).text("skip_head");
    if (!skip.isEmpty() && !skip.matches("1|t|T|TRUE|true|True|0|f|F|FALSE|false|False")) {
      throw PromException.parameter(
          "skip_head", "unable to parse boolean " + skip + ": invalid syntax");
    }
    boolean skips = skip.matches("1|t|T|TRUE|true|True");
    var name = new String[1];
    done(() -> name[0] = store.snapshot(!skips, Instant.now()));
    return Envelope.data(json -> JsonTree.write(json, Map.of("name", name[0])));
  }

  /// Like [#snapshot], for `PUT`.
  @PUT
  @Path("snapshot")
  public Response snapshotByPut(@Context UriInfo uri, InputStream form) throws IOException {
    return snapshot(uri, form);
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void done(Work work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new PromException(PromException.Kind.INTERNAL, String.valueOf(e.getMessage()));
    }
  }
}
