package tocsin.server.wiring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alert.Alert;
import tocsin.rules.AlertSink;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/// Sends the alerts of rules to external Alertmanagers and, unless disabled, to the local pipeline.
public record AlertsOfRules(PipelinePart pipeline, AlertmanagersPart elsewhere)
        implements AlertSink {
    private static final Logger LOG = LoggerFactory.getLogger(AlertsOfRules.class);

    @Override
    public void accept(List<Alert> alerts) {
        elsewhere.send(alerts);
        if (elsewhere.handsToOwnPipeline()) {
            hand(elsewhere.labelled(alerts));
        }
    }

    /// Alerts that the pipeline rejects are sent again after the resend delay.
    private void hand(List<Alert> alerts) {
        try {
            pipeline.loop().execute(() -> put(alerts));
        } catch (RejectedExecutionException e) {
            LOG.atWarn()
                    .addKeyValue("alerts", alerts.size())
                    .log("Alert pipeline is full; rule alerts will be sent after the resend delay");
        }
    }

    /// Runs on the pipeline's loop, which must not block, so failures are logged asynchronously.
    private void put(List<Alert> alerts) {
        CompletableFuture<Integer> _ =
                pipeline.telemetry()
                        .ingest(alerts, () -> pipeline.pipeline().put(alerts))
                        .exceptionally(failure -> {
                            LOG.atWarn()
                                    .addKeyValue("err", failure)
                                    .log("Persisting rule alerts failed");
                            return 0;
                        });
    }
}
