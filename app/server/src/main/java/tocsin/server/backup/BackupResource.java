package tocsin.server.backup;

import com.google.common.util.concurrent.Uninterruptibles;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.Role;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.backup.BackupSource.Samples;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/api/tocsin/v1/backup`: streams an archive, one at a time.
@Path("/api/tocsin/v1/backup")
@Scoped(Scoping.REFUSED)
@RequiresRole(Role.ADMIN)
public final class BackupResource {
  private static final Logger LOG = LoggerFactory.getLogger(BackupResource.class);

  /// A client can have the whole archive, and ask for the next, before its request has ended here.
  private static final Duration HANDOVER = Duration.ofSeconds(2);

  private final BackupSource source;
  private final Supplier<ClusterStatus> cluster;
  private final Semaphore running = new Semaphore(1);

  public BackupResource(BackupSource source, Supplier<ClusterStatus> cluster) {
    this.source = source;
    this.cluster = cluster;
  }

  @POST
  public Response backup(@QueryParam("samples") @Nullable String samples) {
    Samples wanted =
        switch (samples) {
          case null -> Samples.IF_POSSIBLE;
          case "true" -> Samples.REQUIRED;
          case "false" -> Samples.NONE;
          default -> throw JsonAnswer.refused(400, "samples: expected true or false");
        };
    if (cluster.get().status().equals("settling")) {
      throw JsonAnswer.refused(
          503, "this member is still joining the cluster and may lack state; try again later");
    }
    StreamingOutput archive = out -> stream(out, wanted);
    return Response.ok(archive, "application/zip").header("Cache-Control", "no-store").build();
  }

  private void stream(OutputStream out, Samples samples) {
    if (!Uninterruptibles.tryAcquireUninterruptibly(running, HANDOVER)) {
      throw JsonAnswer.refused(409, "another backup of this member is in progress");
    }
    try {
      source.writeTo(out, samples);
    } catch (IOException e) {
      LOG.atError().addKeyValue("err", e).log("Backup failed");
      throw JsonAnswer.refused(500, "backup failed: " + e.getMessage());
    } finally {
      running.release();
    }
  }
}
