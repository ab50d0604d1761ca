package tocsin.pipeline;

import tocsin.oncall.internal.OnCallConfig;
import tocsin.oncall.internal.OnCallHost;

/// Reloads a pipeline as a member does.
final class OnCallReload {
    private OnCallReload() {}

    static void use(AlertPipeline pipeline, PipelineConfig config, OnCallConfig onCall) {
        pipeline.unwrap(OnCallHost.class).use(onCall);
        pipeline.use(config);
    }
}
