package tocsin.silence;

import org.jspecify.annotations.Nullable;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the silences that may match an alert. Those that require one of a few values of a label
/// are indexed by them; the rest are always candidates. Confined to one loop.
final class SilenceIndex {
    private static final int MAX_VALUES = 16;

    private final Map<String, Placed> byId = new HashMap<>();
    private final Map<String, Map<String, Map<String, Placed>>> byLabel = new HashMap<>();
    private final Map<String, Placed> others = new LinkedHashMap<>();

    /// A silence with the sequence number of its last change.
    ///
    /// @param under the matcher that indexes it, if any
    private record Placed(String id, long sequence, @Nullable Matcher under) {}

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /// Adds a silence. The sequence number must be the highest so far.
    void put(Silence silence, long sequence) {
        var placed = new Placed(silence.id(), sequence, under(silence));
        byId.put(silence.id(), placed);
        buckets(placed).forEach(bucket -> bucket.put(placed.id(), placed));
    }

    /// The matcher with the fewest values; ties go to the smallest buckets.
    private @Nullable Matcher under(Silence silence) {
        Matcher best = null;
        int load = Integer.MAX_VALUE;
        for (Matcher matcher : silence.matchers()) {
            Set<String> values = matcher.onlyValues();
            if (values.isEmpty() || values.size() > MAX_VALUES || values.contains("")) {
                continue;
            }
            int there = values.stream().mapToInt(value -> bucket(matcher.name(), value)).sum();
            int cost = values.size() * 1_000 + Math.min(there, 999);
            if (cost < load) {
                load = cost;
                best = matcher;
            }
        }
        return best;
    }

    private int bucket(String name, String value) {
        return byLabel.getOrDefault(name, Map.of()).getOrDefault(value, Map.of()).size();
    }

    private Collection<Map<String, Placed>> buckets(Placed placed) {
        Matcher under = placed.under();
        if (under == null) {
            return List.of(others);
        }
        Map<String, Map<String, Placed>> values =
                byLabel.computeIfAbsent(under.name(), _ -> new HashMap<>());
        return under.onlyValues().stream()
                .map(value -> values.computeIfAbsent(value, _ -> new LinkedHashMap<>()))
                .toList();
    }

    void remove(String id) {
        Placed placed = byId.remove(id);
        if (placed == null) {
            return;
        }
        buckets(placed).forEach(bucket -> bucket.remove(id));
        Matcher under = placed.under();
        if (under != null) {
            tidy(under);
        }
    }

    private void tidy(Matcher under) {
        Map<String, Map<String, Placed>> values = byLabel.getOrDefault(under.name(), Map.of());
        for (String value : under.onlyValues()) {
            if (values.getOrDefault(value, Map.of()).isEmpty()) {
                values.remove(value);
            }
        }
        if (values.isEmpty()) {
            byLabel.remove(under.name());
        }
    }

    /// The candidates for an alert that changed after a sequence number, in order.
    List<String> since(long sequence, Labels alert) {
        var found = new ArrayList<Placed>(0);
        add(others, sequence, found);
        byLabel.forEach((name, values) -> {
            Map<String, Placed> bucket = values.get(alert.get(name));
            if (bucket != null) {
                add(bucket, sequence, found);
            }
        });
        found.sort(Comparator.comparingLong(Placed::sequence));
        return found.stream().map(Placed::id).toList();
    }

    private static void add(Map<String, Placed> bucket, long sequence, List<Placed> into) {
        for (Placed placed : bucket.values()) {
            if (placed.sequence() > sequence) {
                into.add(placed);
            }
        }
    }
}
