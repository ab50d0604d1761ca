package tocsin.server.wiring;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.loop.LoopThread;
import tocsin.promql.parse.Parser;
import tocsin.server.api.configs.AlertmanagerConfigResource;
import tocsin.server.api.configs.BuildInfoResource;
import tocsin.server.api.configs.MimirErrors;
import tocsin.server.api.configs.MimirMount;
import tocsin.server.api.configs.RuleGroupsResource;
import tocsin.server.api.configs.TenantRulesResource;
import tocsin.server.api.configs.VersionsResource;
import tocsin.server.api.prometheus.RuleViews;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.ConfigStore;
import tocsin.server.configs.StoredDocuments;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.teams.TeamConfigs;

import java.util.List;
import java.util.Optional;

/// Connects stored rules and routes to the mesh and to the configuration of teams.
///
/// They are in force on every member. The flag only adds the routes: members that disagreed about
/// rules or receivers would miss notifications, or send them to the wrong place.
///
/// @param api empty without `--web.enable-config-api`
record StoredConfigsPart(Optional<ConfigService> api) {
    private static final int LOOP_LIMIT = 10_000;

    static StoredConfigsPart open(
            boolean enabled,
            MeshPart mesh,
            TeamConfigs teams,
            Lifecycle lifecycle,
            PrometheusRegistry registry) {
        LoopThread loop = lifecycle.opened("configs loop", new LoopThread("configs", LOOP_LIMIT));
        ConfigStore store =
                loop.ask(
                                () -> {
                                    var opened =
                                            new ConfigStore(
                                                    mesh.replication(),
                                                    loop,
                                                    mesh.self(),
                                                    ConfigStore.Capacity.ofHeap(
                                                            Runtime.getRuntime().maxMemory()));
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
                .register(registry);
        var cluster = new ConfigService.Cluster(mesh::isSettled, mesh::peersWithoutScopes);
        return new StoredConfigsPart(
                enabled ? Optional.of(new ConfigService(store, teams, cluster)) : Optional.empty());
    }

    /// The resources of the API.
    List<Object> resources(RuleViews rules) {
        return api.map(configs ->
                        List.of(
                                new MimirErrors(),
                                new BuildInfoResource(),
                                new RuleGroupsResource(configs),
                                new AlertmanagerConfigResource(configs),
                                new TenantRulesResource(configs, rules, Parser::selector),
                                new VersionsResource(configs)))
                .orElse(List.of());
    }

    /// The handler that must come after all other handlers of the server, to be the outermost.
    Optional<MimirMount> mount(String prefix) {
        return api.map(configs -> new MimirMount(prefix, configs::label));
    }
}
