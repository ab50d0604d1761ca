package tocsin.history.internal.detail;

import tocsin.labels.Fingerprint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which alerts a payload had, when `max_alerts` left some out.
///
/// A notifier hands it to the pipeline as an entry of its result's receiver data, because the
/// released result type has no field for it. The pipeline does not store that entry.
///
/// @param listed the `count` kept alerts, or none if there are too many to list
public record KeptAlerts(int count, int all, List<Fingerprint> listed) {
    private static final int MAX_LISTED = 200;
    private static final String KEY = "tocsin.kept";

    /// The alerts that were kept of `all`.
    public static KeptAlerts of(List<Fingerprint> kept, int all) {
        return new KeptAlerts(kept.size(), all, kept.size() > MAX_LISTED ? List.of() : kept);
    }

    /// Whether the payload is known to lack an alert.
    public boolean leftOut(Fingerprint alert) {
        return listed.size() == count && !listed.contains(alert);
    }

    /// What was kept of some alerts; empty unless one of them is known to be left out.
    public Optional<KeptAlerts> among(List<Fingerprint> alerts) {
        List<Fingerprint> kept = alerts.stream().filter(alert -> !leftOut(alert)).toList();
        return kept.size() == alerts.size()
                ? Optional.empty()
                : Optional.of(of(kept, alerts.size()));
    }

    /// A copy that has only the counts.
    public KeptAlerts unlisted() {
        return new KeptAlerts(count, all, List.of());
    }

    String text() {
        return "; max_alerts kept %d of %d alerts".formatted(count, all)
                + (listed.isEmpty() ? "" : " [kept " + fingerprints() + "]");
    }

    private String fingerprints() {
        return listed.stream().map(Fingerprint::toString).collect(Collectors.joining(" "));
    }

    /// A copy of receiver data with the entry.
    public Map<String, String> addTo(Map<String, String> receiverData) {
        var data = new HashMap<>(receiverData);
        data.put(KEY, count + " " + all + " " + fingerprints());
        return data;
    }

    /// Reads the entry of receiver data.
    public static Optional<KeptAlerts> in(Map<String, String> receiverData) {
        return Optional.ofNullable(receiverData.get(KEY))
                .map(entry -> entry.strip().split(" ", -1))
                .map(fields ->
                        new KeptAlerts(
                                Integer.parseInt(fields[0]),
                                Integer.parseInt(fields[1]),
                                Stream.of(fields).skip(2).map(Fingerprint::parse).toList()));
    }

    /// A copy of receiver data without the entry.
    public static Map<String, String> removeFrom(Map<String, String> receiverData) {
        var data = new HashMap<>(receiverData);
        return data.remove(KEY) == null ? receiverData : Map.copyOf(data);
    }
}
