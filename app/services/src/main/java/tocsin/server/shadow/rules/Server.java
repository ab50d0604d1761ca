package tocsin.server.shadow.rules;

import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// A Prometheus or vmalert as one round found it.
///
/// @param name its address, without credentials
/// @param showsConfig whether `labelling` is known
/// @param otherReplicas those that scrape for themselves, and so have other samples
record Server(
        String name,
        Labelling labelling,
        boolean showsConfig,
        Series.Source storage,
        List<Series.Source> otherReplicas,
        List<Server.Rule> rules) {
    /// A rule as the server's API shows it.
    ///
    /// @param evaluated whether it has run since the server loaded it
    /// @param error empty if its last evaluation succeeded
    record Rule(
            ComparisonEntry.Name name,
            Duration interval,
            String expression,
            Duration holdFor,
            Duration keepFiringFor,
            Labels labels,
            Labels annotations,
            boolean evaluated,
            String error,
            List<Alert> alerts) {}

    /// A pending or firing alert.
    record Alert(Labels labels, boolean firing, Instant activeAt) {}
}
