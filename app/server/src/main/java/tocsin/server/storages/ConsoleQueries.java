package tocsin.server.storages;

import tocsin.config.Storages;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.ui.graph.Queries;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The storages that the console can query. The default is the one that the API reads.
public final class ConsoleQueries implements Queries {
    private volatile Loaded loaded = new Loaded(Storages.NONE, Map.of());

    private record Loaded(Storages config, Map<String, Queries.Storage> byName) {}

    /// Replaces the storages after a reload.
    public void use(Storages config, Map<String, Queries.Storage> byName) {
        loaded = new Loaded(config, Map.copyOf(byName));
    }

    @Override
    public List<String> storages() {
        Loaded current = loaded;
        return Stream.concat(
                        Stream.of(current.config().api()),
                        current.byName().keySet().stream().sorted())
                .distinct()
                .toList();
    }

    @Override
    public String storageOf(RuleGroupSpec group) {
        return loaded.config().of(group.file(), group.name());
    }

    @Override
    public Queries.Storage storage(String name) {
        Loaded current = loaded;
        Queries.Storage storage =
                current.byName().get(name.isEmpty() ? current.config().api() : name);
        if (storage == null) {
            throw new IllegalArgumentException("No storage named \"" + name + "\" is configured.");
        }
        return storage;
    }
}
