package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/status/tsdb/blocks`: the blocks of the embedded store.
@Path("/api/v1/status/tsdb/blocks")
@Scoped(Scoping.REFUSED)
public final class BlocksResource {
  private final Supplier<List<Map<String, Object>>> blocks;

  /// Creates the resource.
  ///
  /// @param blocks supplies the fields of each block's `meta.json`
  public BlocksResource(Supplier<List<Map<String, Object>>> blocks) {
    this.blocks = blocks;
  }

  /// Lists the blocks, oldest first.
  @GET
  public Response get() {
    Map<String, Object> tree = Map.of("blocks", blocks.get());
    return Envelope.data(json -> JsonTree.write(json, tree));
  }
}
