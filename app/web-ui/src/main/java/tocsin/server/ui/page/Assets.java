package tocsin.server.ui.page;

import com.google.common.hash.Hashing;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Serves stylesheets, scripts and images from the class path. A URL that carries the content's
/// hash is cached indefinitely; any other is revalidated.
@Path("/assets")
@Scoped(Scoping.SHARED)
public final class Assets {
  private static final String FOLDER = "/tocsin/server/ui/assets/";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z-]*\\.(css|js|svg)");
  private static final int HASH_BYTES = 8;

  /// The version is that of the WebJar in the root POM.
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  private static final Map<String, String> WEBJARS =
      Map.of("uplot.js", UPLOT + "uPlot.iife.min.js", "uplot.css", UPLOT + "uPlot.min.css");

  /// Holds existing assets only, so requests cannot make it grow.
  private final Map<String, Asset> loaded = new ConcurrentHashMap<>();

  private record Asset(byte[] content, String hash) {}

  /// Whether this build includes an optional asset.
  public boolean has(String name) {
    return find(name).isPresent();
  }

  /// The asset's URL relative to the root.
  public String link(String name) {
    Asset asset =
        find(name).orElseThrow(() -> new IllegalArgumentException("no such asset: " + name));
    return "assets/" + name + "?v=" + asset.hash();
  }

  @GET
  @Path("{name}")
  public Response asset(
      @PathParam("name") String name,
      @QueryParam("v") @Nullable String version,
      @Context Request request) {
    Asset asset = find(name).orElse(null);
    if (asset == null) {
      return Response.status(404).build();
    }
    String cache =
        asset.hash().equals(version) ? "public, max-age=31536000, immutable" : "public, no-cache";
    var tag = new EntityTag(asset.hash());
    Response.ResponseBuilder unchanged = request.evaluatePreconditions(tag);
    Response.ResponseBuilder response =
        unchanged == null ? Response.ok(asset.content(), mediaType(name)) : unchanged;
    return response
        .tag(tag)
        .header(HttpHeaders.CACHE_CONTROL, cache)
        .header("X-Content-Type-Options", "nosniff")
        .build();
  }

  private Optional<Asset> find(String name) {
    return NAME.matcher(name).matches()
        ? Optional.ofNullable(loaded.computeIfAbsent(name, Assets::load))
        : Optional.empty();
  }

  private static @Nullable Asset load(String name) {
    try (InputStream in =
        Assets.class.getResourceAsStream(WEBJARS.getOrDefault(name, FOLDER + name))) {
      if (in == null) {
        return null;
      }
      byte[] content = in.readAllBytes();
      byte[] hash = Hashing.sha256().hashBytes(content).asBytes();
      return new Asset(content, HexFormat.of().formatHex(hash, 0, HASH_BYTES));
    } catch (IOException e) {
      throw new IllegalStateException("cannot load the asset " + name, e);
    }
  }

  private static String mediaType(String name) {
    if (name.endsWith(".svg")) {
      return "image/svg+xml";
    }
    return (name.endsWith(".css") ? "text/css" : "text/javascript") + "; charset=utf-8";
  }
}
