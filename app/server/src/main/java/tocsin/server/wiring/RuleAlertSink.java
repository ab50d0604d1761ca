package tocsin.server.wiring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alert.Alert;
import tocsin.rules.AlertSink;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Sends the alerts of rules to external Alertmanagers and, unless disabled, to the local pipeline.
public final class RuleAlertSink implements AlertSink {
    private static final Logger LOG = LoggerFactory.getLogger(RuleAlertSink.class);

    private final PipelinePart pipeline;
    private final AlertmanagersPart elsewhere;
    private final RuleAlertQueue queue;

    RuleAlertSink(PipelinePart pipeline, AlertmanagersPart elsewhere) {
        this.pipeline = pipeline;
        this.elsewhere = elsewhere;
        this.queue =
                new RuleAlertQueue(
                        pipeline.loop(),
                        alerts -> put(alerts, pipeline.pipeline()::putFromRules),
                        incidents -> put(incidents, pipeline.pipeline()::putMissed));
    }

    @Override
    public void accept(List<Alert> alerts) {
        elsewhere.send(alerts);
        if (elsewhere.handsToOwnPipeline()) {
            hand(elsewhere.labelled(alerts));
        }
    }

    /// Rules pass a missed incident only once, so a full loop must not reject it.
    @Override
    public void acceptMissed(List<Alert> incidents) {
        elsewhere.sendMissed(incidents);
        if (elsewhere.handsToOwnPipeline()) {
            List<Alert> labelled = elsewhere.labelled(incidents);
            pipeline.loop().surely(() -> queue.addMissed(labelled));
        }
    }

    /// Alerts that the pipeline rejects are sent again after the resend delay.
    private void hand(List<Alert> alerts) {
        try {
            pipeline.loop().execute(() -> queue.add(alerts));
        } catch (RejectedExecutionException e) {
            LOG.atWarn()
                    .addKeyValue("alerts", alerts.size())
                    .log("Alert pipeline is full; rule alerts will be sent after the resend delay");
        }
    }

    /// Runs on the pipeline's loop, which must not block, so failures are logged asynchronously.
    private CompletableFuture<Integer> put(
            List<Alert> alerts, Function<List<Alert>, CompletableFuture<Integer>> store) {
        return pipeline.telemetry()
                .ingest(alerts, () -> store.apply(alerts))
                .exceptionally(failure -> {
                    LOG.atWarn().addKeyValue("err", failure).log("Persisting rule alerts failed");
                    return 0;
                });
    }
}
