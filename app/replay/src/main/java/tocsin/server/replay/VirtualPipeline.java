package tocsin.server.replay;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.MemoryHistory;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Matcher;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Delivery;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.oncall.internal.OnCallConfig;
import tocsin.oncall.internal.OnCallHost;
import tocsin.oncall.internal.ShiftOverride;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.pipeline.Views;
import tocsin.replica.LoneReplication;
import tocsin.silence.SilenceRequest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The server's alert pipeline in virtual time. It captures notifications instead of sending them.
public final class VirtualPipeline {
    private final VirtualLoop loop;
    private final AlertPipeline pipeline;
    private final Consumer<Page> pages;
    private int silences;

    /// A captured notification.
    ///
    /// @param integration its type, such as `pagerduty`
    public record Page(Instant at, String integration, Notification notification) {}

    /// Which integrations to simulate.
    public enum Integrations {
        /// The configured ones.
        CONFIGURED,
        /// Exactly one for each receiver.
        ONE_EACH
    }

    /// Opens a pipeline.
    ///
    /// @param pages receives the captured notifications
    public VirtualPipeline(
            VirtualLoop loop, PipelineConfig config, Integrations mode, Consumer<Page> pages) {
        this.loop = loop;
        this.pages = pages;
        this.pipeline =
                new AlertPipeline(
                        new AlertPipeline.Parts(
                                loop,
                                Runnable::run,
                                new LoneReplication(),
                                Peers.alone("replay"),
                                new MemoryHistory(0),
                                this::nextId,
                                new Random(0)),
                        PipelineSettings.defaults(),
                        captured(config, mode),
                        new PrometheusRegistry());
        pipeline.open();
    }

    /// Adds escalation steps and schedules.
    void use(OnCallConfig onCall, List<ShiftOverride> overrides) {
        pipeline.unwrap(OnCallHost.class).rosters().restore(overrides);
        pipeline.unwrap(OnCallHost.class).use(onCall);
        pipeline.use(pipeline.config());
    }

    private String nextId() {
        return "silence-" + ++silences;
    }

    private PipelineConfig captured(PipelineConfig config, Integrations mode) {
        var receivers = new ArrayList<Receiver>();
        for (Receiver receiver : config.receivers()) {
            List<Integration> captured =
                    switch (mode) {
                        case CONFIGURED ->
                                receiver.integrations().stream().map(this::captured).toList();
                        case ONE_EACH -> List.of(one(receiver.integrations()));
                    };
            receivers.add(new Receiver(receiver.name(), receiver.labels(), captured));
        }
        return config.withReceivers(receivers);
    }

    private Integration one(List<Integration> of) {
        boolean ends = of.isEmpty() || of.stream().anyMatch(Integration::sendResolved);
        return new Integration("any", 0, ends, about -> capture("any", about));
    }

    private Integration captured(Integration integration) {
        return new Integration(
                integration.name(),
                integration.index(),
                integration.sendResolved(),
                integration.closesIncidents(),
                integration.settings(),
                about -> capture(integration.name(), about));
    }

    private Delivery capture(String integration, Notification notification) {
        pages.accept(new Page(loop.now(), integration, notification));
        return new Delivery.Delivered(Map.of(), "");
    }

    /// Posts alerts at the loop's time.
    public void put(List<Alert> alerts) {
        CompletableFuture<Integer> _ = pipeline.put(alerts);
    }

    /// Creates a silence.
    public void silence(List<Matcher> matchers, Instant from, Instant until) {
        var _ =
                pipeline.silences()
                        .put(
                                new SilenceRequest(
                                        Optional.empty(),
                                        matchers,
                                        Optional.of(from),
                                        until,
                                        "test",
                                        "simulated",
                                        Map.of()));
    }

    /// Applies a recorded acknowledgement or its withdrawal, if the alert was firing then.
    void acknowledge(Event event) {
        Optional<Alert> alert =
                views().alert(event.alerts().getFirst())
                        .map(AlertView::alert)
                        .filter(found ->
                                !found.isResolved(loop.now())
                                        && !found.startsAt().isAfter(event.at()));
        if (alert.isEmpty()) {
            return;
        }
        if (event.kind() == Event.Kind.UNACKNOWLEDGED) {
            var _ = pipeline.acks().withdraw(alert.get(), "replay");
        } else {
            Instant end =
                    event.data() instanceof EventData.Acknowledged(var until)
                            ? until
                            : event.at().plus(Acknowledgements.STANDARD);
            var _ =
                    pipeline.acks()
                            .put(alert.get(), "replay", "", Duration.between(loop.now(), end));
        }
    }

    /// Read-only views of the pipeline.
    public Views views() {
        return pipeline.views();
    }
}
