package tocsin.config.internal;

import tocsin.integration.IntegrationKind;
import tocsin.integration.ProviderNotifier;
import tocsin.layout.internal.MessageProvider;
import tocsin.notify.Notifier;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;

import java.util.Optional;

/// The setting that sends the resolution of an alert that was notified, and then muted.
///
/// @param global its value there
record ResolvedWhenMuted(Optional<Boolean> global) {
    static final String KEY = "send_resolved_when_muted";

    static ResolvedWhenMuted of(Fields top) {
        // The reader of `global` reports a malformed value.
        return new ResolvedWhenMuted(
                Fields.of(top.node(), new Problems())
                        .fields("global")
                        .flatMap(global -> global.bool(KEY)));
    }

    /// Reads an integration's own value, and warns if it can have no effect.
    static Optional<Boolean> read(IntegrationKind kind, Fields fields, boolean sendResolved) {
        Optional<Boolean> own = fields.bool(KEY);
        if (own.orElse(false) && !sendResolved) {
            warn(fields, "it needs send_resolved: true in " + kind.name() + "_configs");
        } else if (!own.orElse(true) && sendResolved && kind.closesIncidents()) {
            warn(fields, "an incident in " + kind.name() + " is always closed");
        }
        return own;
    }

    private static void warn(Fields fields, String reason) {
        fields.node(KEY)
                .ifPresent(at ->
                        fields.problems()
                                .warn(
                                        new Problems.Problem(
                                                at.file(),
                                                at.line(),
                                                at.path(),
                                                "has no effect: " + reason)));
    }

    /// The built-in layout turns it on, unless it is set.
    Notifier apply(Optional<Boolean> own, Notifier notifier) {
        boolean isOn =
                own.or(this::global)
                        .orElseGet(() ->
                                MessageProvider.of(notifier)
                                        .flatMap(MessageProvider::layout)
                                        .isPresent());
        return isOn && notifier instanceof ProviderNotifier plain
                ? plain.resolvingWhenMuted()
                : notifier;
    }
}
