package tocsin.server.member.alerts;

import java.util.concurrent.CompletableFuture;
import tocsin.loop.EventLoop;
import tocsin.pipeline.SilenceAutomation;
import tocsin.server.member.cluster.MeshPart;
import tocsin.silence.SilenceSettings;

/// Runs recurring silences, the silence policy and notices on the pipeline's loop.
public record SilencesPart(EventLoop loop, SilenceAutomation automation) {
  public static SilencesPart open(
      PipelinePart pipeline, MeshPart mesh, String externalUrl, SilenceSettings settings) {
    EventLoop loop = pipeline.loop();
    var part =
        new SilencesPart(
            loop,
            loop.ask(() ->
                    new SilenceAutomation(
                        pipeline.pipeline(), mesh.replication(), loop, externalUrl))
                .join());
    part.use(settings);
    return part;
  }

  public void start() {
    loop.executeUnbounded(automation::start);
  }

  public void use(SilenceSettings settings) {
    CompletableFuture.runAsync(() -> automation.use(settings), loop).join();
  }
}
