package tocsin.server.release;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.mesh.LogStores;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.replica.MapSchema;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Recovers a replicated map from a data directory, as a member without peers does.
final class StoredMap {
    private StoredMap() {}

    static <K, V> Map<K, V> read(
            Path data, MapSchema<K, V> schema, DiskThread disk, EventLoop loop) {
        LogStores logs = name -> DurableLog.open(data.resolve("state").resolve(name), disk);
        try (var mesh =
                new Mesh(
                        new NoPeers("fixture", List.of()),
                        logs,
                        MeshTiming.defaults(),
                        new PrometheusRegistry())) {
            var entries = new HashMap<K, V>();
            mesh.open(schema, loop).forEach(entries::put);
            return entries;
        }
    }

    private record NoPeers(String self, List<Peer> peers) implements Links {
        @Override
        public void watch(Runnable listener) {}

        @Override
        public void send(String to, byte[] frame) {}

        @Override
        public void receive(Receiver receiver) {}
    }
}
