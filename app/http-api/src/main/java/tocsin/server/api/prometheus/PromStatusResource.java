package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntBiFunction;
import tocsin.duration.DurationText;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.source.LabelCounter;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/status/*`, which clients such as Grafana use to identify the server.
@Path("/api/v1")
@Scoped(Scoping.SHARED)
public final class PromStatusResource {
  private static final String HEAD = "prometheus_tsdb_head_";
  private static final String LOADED = "alertmanager_config_last_reload_success_timestamp_seconds";
  private static final int DEFAULT_LIMIT = 10;
  private static final int MAX_LIMIT = 10_000;

  private final ProcessView process;
  private final ToIntBiFunction<List<Matcher>, LabelCounter> headSeries;

  /// @param headSeries counts the matching series of the head
  public PromStatusResource(
      ProcessView process, ToIntBiFunction<List<Matcher>, LabelCounter> headSeries) {
    this.process = process;
    this.headSeries = headSeries;
  }

  /// The configuration of the rule engine.
  @GET
  @Path("status/config")
  @Scoped(Scoping.REFUSED)
  public Response config() {
    return tree(Map.of("yaml", process.config().get()));
  }

  /// Build information.
  @GET
  @Path("status/buildinfo")
  public Response buildInfo() {
    var info = new LinkedHashMap<String, Object>();
    info.put("version", process.version());
    info.put("revision", "");
    info.put("branch", "main");
    info.put("buildUser", "tocsin");
    info.put("buildDate", "");
    info.put("goVersion", "java" + System.getProperty("java.version"));
    return tree(info);
  }

  /// Runtime information.
  @GET
  @Path("status/runtimeinfo")
  public Response runtimeInfo() {
    var info = new LinkedHashMap<String, Object>();
    info.put("startTime", process.started().toString());
    info.put("CWD", System.getProperty("user.dir", ""));
    info.put("hostname", hostName());
    info.put("serverTime", Instant.now().toString());
    info.put(
        "reloadConfigSuccess", process.gauge("alertmanager_config_last_reload_successful") == 1);
    double loaded = process.gauge(LOADED);
    info.put("lastConfigTime", Instant.ofEpochSecond((long) loaded).toString());
    info.put("corruptionCount", (long) process.gauge("prometheus_tsdb_wal_corruptions"));
    info.put("goroutineCount", Thread.activeCount());
    info.put("GOMAXPROCS", Runtime.getRuntime().availableProcessors());
    info.put("GOMEMLIMIT", Runtime.getRuntime().maxMemory());
    info.put("GOGC", "");
    info.put("GODEBUG", "");
    info.put("storageRetention", DurationText.format(process.retention().get()));
    return tree(info);
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "localhost";
    }
  }

  /// The flags.
  @GET
  @Path("status/flags")
  public Response flags() {
    return tree(process.flags());
  }

  /// Always reports completion, because the WAL is replayed before the server listens.
  @GET
  @Path("status/walreplay")
  public Response walReplay() {
    var replay = new LinkedHashMap<String, Object>();
    replay.put("min", 0);
    replay.put("max", 0);
    replay.put("current", 0);
    return tree(replay);
  }

  /// Cardinality statistics of the head.
  @GET
  @Path("status/tsdb")
  @Scoped(Scoping.CONFINED)
  public Response store(@Context UriInfo uri) {
    int limit = limit(Parameters.of(uri).text("limit"));
    var status = new StoreStatus();
    Optional<Scope> scope = RequestScope.current();
    int series = headSeries.applyAsInt(scope.map(Scope::matcher).stream().toList(), status);
    var head = new LinkedHashMap<String, Object>();
    // Chunks are not counted by team.
    head.put("chunkCount", scope.isPresent() ? 0 : (long) process.gauge(HEAD + "chunks"));
    head.put("minTime", (long) process.gauge(HEAD + "min_time"));
    head.put("maxTime", (long) process.gauge(HEAD + "max_time"));
    return tree(status.tree(series, head, limit));
  }

  private static int limit(String text) {
    if (text.isEmpty()) {
      return DEFAULT_LIMIT;
    }
    int limit;
    try {
      limit = Integer.parseInt(text);
    } catch (NumberFormatException _) {
      throw PromException.badData("limit must be a positive number");
    }
    if (limit < 1) {
      throw PromException.badData("limit must be a positive number");
    }
    if (limit > MAX_LIMIT) {
      throw PromException.badData("limit must not exceed " + MAX_LIMIT);
    }
    return limit;
  }

  /// Notifications for the Prometheus UI; always empty.
  @GET
  @Path("notifications")
  public Response notifications() {
    return tree(List.of());
  }

  private static Response tree(Object tree) {
    return Envelope.data(json -> JsonTree.write(json, tree));
  }
}
