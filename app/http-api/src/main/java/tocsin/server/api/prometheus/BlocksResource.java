package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.local.LocalStore;

/// `/status/tsdb/blocks`: the blocks of the embedded store.
@Path("/api/v1/status/tsdb/blocks")
@Scoped(Scoping.REFUSED)
public final class BlocksResource {
  private final LocalStore store;

  public BlocksResource(LocalStore store) {
    this.store = store;
  }

  /// Lists the blocks, oldest first.
  @GET
  public Response get() {
    Map<String, Object> tree =
        Map.of("blocks", store.blocks().stream().map(BlocksResource::fields).toList());
    return Envelope.data(json -> JsonTree.write(json, tree));
  }

  /// The fields of a block's `meta.json`.
  private static Map<String, Object> fields(BlockMeta block) {
    BlockMeta.Stats stats = block.stats();
    return Map.of(
        "ulid", block.ulid(),
        "minTime", block.minTime(),
        "maxTime", block.maxTime(),
        "stats",
            Map.of(
                "numSamples",
                stats.samples(),
                "numSeries",
                stats.series(),
                "numChunks",
                stats.chunks(),
                "numTombstones",
                stats.tombstones()),
        "compaction", Map.of("level", block.level(), "sources", block.sources()),
        "version", 1);
  }
}
