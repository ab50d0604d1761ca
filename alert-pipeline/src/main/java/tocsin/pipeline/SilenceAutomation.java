package tocsin.pipeline;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.replica.Replication;
import tocsin.silence.RecurringSilences;
import tocsin.silence.SilenceNotices;
import tocsin.silence.SilenceSettings;
import tocsin.silence.Silences;

/// Adds the silence policy, notices and recurring silences to a pipeline. Confined to its loop.

public final class SilenceAutomation {
  private final Silences silences;
  private final SilenceNotices notices;
  private final RecurringSilences recurring;
  private volatile SilenceSettings settings = SilenceSettings.DEFAULT;

  /// Starts with the default settings.
  ///
  /// @param externalUrl the base of the links in notices
  public SilenceAutomation(
      AlertPipeline pipeline, Replication replication, EventLoop loop, String externalUrl) {
    silences = pipeline.silences();
    notices = new SilenceNotices(loop, silences, new NoticePipeline(pipeline), externalUrl);
    recurring = new RecurringSilences(replication, loop, silences, notices::scheduled);
    silences.onCreated(notices::created);
  }

  /// Starts the periodic checks. Call it before the pipeline opens, so that a window that began
  /// during an outage mutes the first flush.
  public void start() {
    recurring.start();
    notices.start();
  }

  /// Replaces the settings.
  public void use(SilenceSettings newSettings) {
    settings = newSettings;
    silences.use(newSettings.policy());
    notices.use(newSettings.notices());
    recurring.use(newSettings.recurring());
  }

  /// The current settings. Thread-safe.
  public SilenceSettings settings() {
    return settings;
  }

  /// The recurring silences.
  public RecurringSilences recurring() {
    return recurring;
  }

  private record NoticePipeline(AlertPipeline pipeline) implements SilenceNotices.Pipeline {
    @Override
    public List<Alert> firing() {
      return pipeline.views().firing();
    }

    @Override
    public Duration flushDelay(Labels alert) {
      return pipeline.flushDelay(alert);
    }

    @Override
    public CompletionStage<Integer> put(List<Alert> alerts) {
      return pipeline.putNotices(alerts);
    }
  }
}
