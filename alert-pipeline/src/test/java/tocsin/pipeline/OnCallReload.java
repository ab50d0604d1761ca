package tocsin.pipeline;

import tocsin.oncall.OnCallConfig;

/// Reloads a pipeline as a member does.
final class OnCallReload {
  private OnCallReload() {}

  static void use(AlertPipeline pipeline, PipelineConfig config, OnCallConfig onCall) {
    pipeline.onCallHost().use(onCall);
    pipeline.use(config);
  }
}
