package tocsin.rules.replicated;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.replica.ReplicatedMap;

/// Writes to replicated maps without waiting. Evaluation continues from memory if the disk fails.

public final class MapWrites {
  private static final Logger LOG = LoggerFactory.getLogger(MapWrites.class);

  private MapWrites() {}

  public static <K, V> void put(ReplicatedMap<K, V> map, K key, V value) {
    map.put(key, value)
        .whenComplete((_, failure) -> {
          if (failure != null) {
            LOG.atWarn()
                .addKeyValue("key", key)
                .addKeyValue("err", failure)
                .log("Persisting rule state failed; it may be lost in a restart");
          }
        });
  }
}
