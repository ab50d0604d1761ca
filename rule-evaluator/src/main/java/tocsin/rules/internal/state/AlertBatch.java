package tocsin.rules.internal.state;

import tocsin.alert.Alert;
import tocsin.rules.AlertSink;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSettings;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// The alerts that one evaluation or rewind of a rule sends, converted for the pipeline.
public final class AlertBatch {
    private final Rule rule;
    private final boolean shadow;
    private final RuleSettings settings;
    private final Duration validity;
    private final Instant validFrom;
    private final List<Alert> ended = new ArrayList<>();
    private final List<Alert> missed = new ArrayList<>();
    private final List<Alert> current = new ArrayList<>();

    /// @param validFrom a firing alert expires four resends after this
    AlertBatch(RuleGroup group, Rule rule, RuleSettings settings, Instant validFrom) {
        this.rule = rule;
        this.shadow = group.isShadow();
        this.settings = settings;
        this.validity =
                Collections.max(List.of(group.interval(), settings.resendDelay())).multipliedBy(4);
        this.validFrom = validFrom;
    }

    /// Adds the resolution of a notified incident that others of the same alert may follow.
    void addEnded(RuleAlert alert, Instant updatedAt) {
        ended.add(convert(alert, updatedAt));
    }

    /// Adds an incident that has ended without being sent.
    void addMissed(RuleAlert alert, Instant updatedAt) {
        missed.add(convert(alert, updatedAt));
    }

    /// Adds the current state of an alert.
    public void add(RuleAlert alert, Instant updatedAt) {
        current.add(convert(alert, updatedAt));
    }

    /// Adds a firing alert that the majority may know to have ended. Dated at its start, it is
    /// older than whatever else is known about the incident.
    void addKeptAlive(RuleAlert alert, Instant firedAt) {
        add(alert, firedAt);
    }

    /// Whether it comes from a group in shadow mode, and must not be sent.
    public boolean isShadow() {
        return shadow;
    }

    /// The number of incidents that had ended without being sent.
    public int missed() {
        return missed.size();
    }

    /// Sends the incidents of each alert in their order. Alerts of different rules arrive together,
    /// so that none outruns one that inhibits it.
    public static void send(List<AlertBatch> batches, AlertSink sink) {
        send(batches, batch -> batch.ended, sink::accept);
        send(batches, batch -> batch.missed, sink::acceptMissed);
        send(batches, batch -> batch.current, sink::accept);
    }

    private static void send(
            List<AlertBatch> batches,
            Function<AlertBatch, List<Alert>> part,
            Consumer<List<Alert>> to) {
        var alerts = new ArrayList<Alert>();
        batches.forEach(batch -> alerts.addAll(part.apply(batch)));
        if (!alerts.isEmpty()) {
            to.accept(alerts);
        }
    }

    private Alert convert(RuleAlert alert, Instant updatedAt) {
        return switch (alert.state().orElseThrow()) {
            case AlertState.Pending _ ->
                    throw new IllegalStateException("a pending alert is not sent");
            case AlertState.Firing firing ->
                    convert(
                            alert,
                            earlier(firing.firedAt(), updatedAt),
                            validFrom.plus(validity),
                            updatedAt);
            case AlertState.Resolved resolved ->
                    convert(
                            alert,
                            earlier(resolved.firedAt(), resolved.resolvedAt()),
                            resolved.resolvedAt(),
                            updatedAt);
        };
    }

    private Alert convert(RuleAlert alert, Instant start, Instant end, Instant updatedAt) {
        String link = settings.externalUrl() + rule.graphPath();
        return new Alert(alert.labels(), alert.annotations(), start, end, updatedAt, link, false);
    }

    /// With clock skew, a start time can be in the future or after the end.
    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
