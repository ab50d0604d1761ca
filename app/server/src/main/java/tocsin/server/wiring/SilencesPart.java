package tocsin.server.wiring;

import tocsin.loop.EventLoop;
import tocsin.pipeline.SilenceAutomation;
import tocsin.server.api.silences.LoopSilenceService;
import tocsin.server.api.silences.SilenceService;
import tocsin.silence.SilenceSettings;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/// Runs recurring silences, the silence policy and notices on the pipeline's loop.
record SilencesPart(EventLoop loop, SilenceAutomation automation) {
    static SilencesPart open(
            PipelinePart pipeline, MeshPart mesh, String externalUrl, SilenceSettings settings) {
        EventLoop loop = pipeline.loop();
        var part =
                new SilencesPart(
                        loop,
                        loop.ask(() ->
                                        new SilenceAutomation(
                                                pipeline.pipeline(),
                                                mesh.replication(),
                                                loop,
                                                externalUrl))
                                .join());
        part.use(settings);
        return part;
    }

    void start() {
        loop.surely(automation::start);
    }

    void use(SilenceSettings settings) {
        CompletableFuture.runAsync(() -> automation.use(settings), loop).join();
    }

    SilenceService service() {
        return new LoopSilenceService(
                loop, automation.recurring(), automation::settings, Instant::now);
    }
}
