package tocsin.server.release;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.mesh.LogStores;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;

/// Recovers a replicated map from a data directory, as a member without peers does.
final class StoredMap {
  private StoredMap() {}

  static <K, V> Map<K, V> read(Path data, MapSchema<K, V> schema, DiskThread disk, EventLoop loop) {
    LogStores logs = name -> DurableLog.open(data.resolve("state").resolve(name), disk);
    try (var mesh =
        new Mesh(
            new NoPeers("fixture", List.of()),
            logs,
            MeshTiming.defaults(),
            new PrometheusRegistry(),
            Optional.empty())) {
      var entries = new HashMap<K, V>();
      mesh.open(schema, loop).forEach(entries::put);
      return entries;
    }
  }

  /// The encoded values of a map by their keys, which are read as Latin-1.
  static Map<String, byte[]> bytes(Path data, String map) throws IOException {
    var entries = new HashMap<String, byte[]>();
    Mesh.read(
        data.resolve("state").resolve(map),
        MapSchema.of(map, MapSchema.Sync.AWAITED, LATIN_1, LATIN_1),
        (key, value) -> entries.put(key, value.getBytes(StandardCharsets.ISO_8859_1)));
    return entries;
  }

  private static final Codec<String> LATIN_1 =
      new Codec<>() {
        @Override
        public byte[] encode(String value) {
          return value.getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public String decode(byte[] bytes) {
          return new String(bytes, StandardCharsets.ISO_8859_1);
        }
      };

  record NoPeers(String self, List<Peer> peers) implements Links {
    @Override
    public void watch(Runnable listener) {}

    @Override
    public void send(String to, byte[] frame) {}

    @Override
    public void receive(Receiver receiver) {}
  }
}
