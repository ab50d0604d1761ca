package tocsin.server.member.configuration;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import tocsin.loop.EventLoop;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.ConfigStore;
import tocsin.server.configs.StoredDocuments;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.Environment;
import tocsin.server.teams.TeamConfigs;

/// Connects stored rules and routes to the mesh and to the configuration of teams.
///
/// They are in force on every member. The flag only adds the routes: members that disagreed about
/// rules or receivers would miss notifications, or send them to the wrong place.
public final class StoredConfigsPart {
  private static final int LOOP_LIMIT = 10_000;

  private StoredConfigsPart() {}

  /// Recovers the stored documents, and adds them to `teams`.
  public static ConfigService open(MeshPart mesh, TeamConfigs teams, Environment environment) {
    EventLoop loop = environment.loop("configs", LOOP_LIMIT);
    ConfigStore store =
        loop.ask(
                () -> {
                  var opened =
                      new ConfigStore(
                          mesh.replication(),
                          loop,
                          mesh.self(),
                          ConfigStore.Capacity.ofHeap(environment.maxHeap()));
                  StoredDocuments.connect(opened, teams);
                  return opened;
                })
            .join();
    GaugeWithCallback.builder()
        .name("tocsin_stored_config_bytes")
        .help(
            "Size of the rule groups and Alertmanager configurations that are stored in"
                + " the cluster.")
        .labelNames("versions")
        .callback(gauge -> {
          gauge.call((double) store.usage().current(), "current");
          gauge.call((double) store.usage().earlier(), "earlier");
        })
        .register(environment.registry());

    return new ConfigService(store, teams, mesh::isSettled);
  }
}
