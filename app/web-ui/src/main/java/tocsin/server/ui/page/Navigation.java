package tocsin.server.ui.page;

import java.util.List;

/// The entries of the navigation bar. A page selects its entry by name.
final class Navigation {
    private static final List<Section> SECTIONS =
            List.of(
                    new Section("Alerts", ""),
                    new Section("Silences", "silences"),
                    new Section("Explain", "explain"),
                    new Section("History", "history"),
                    new Section("Noise", "noise"),
                    new Section("Query", "graph"),
                    new Section("Notebooks", "notebooks"),
                    new Section("Rules", "rules"),
                    new Section("Routes", "routes"),
                    new Section("Receivers", "receivers"),
                    new Section("Cluster", "cluster"),
                    new Section("Status", "status"));

    private Navigation() {}

    private record Section(String name, String path) {}

    record Item(String name, String path, boolean current) {}

    static List<Item> items(String current) {
        return SECTIONS.stream()
                .map(each -> new Item(each.name(), each.path(), each.name().equals(current)))
                .toList();
    }
}
