package tocsin.server.environment;

import com.google.common.base.Suppliers;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.cluster.PeerChannel;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TracingSettings;
import tocsin.history.Event;
import tocsin.history.History;
import tocsin.http.Network;
import tocsin.http.Tls;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.receipt.FollowUp;
import tocsin.routing.Route;
import tocsin.server.events.EventRecorder;
import tocsin.server.events.SilenceChange;
import tocsin.server.flags.Options;
import tocsin.server.metrics.GaugeReading;
import tocsin.server.tracing.Origins;
import tocsin.server.tracing.Tracing;
import tocsin.silence.Silence;

/// Attaches tracing, the event recorder and the silence log to the pipeline and the HTTP server.
/// Nothing is created for those that are not configured.
public final class Telemetry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Telemetry.class);

  private final Network network;
  private final boolean logsSilences;
  private final Optional<EventRecorder> recorder;
  private final Origins origins = new Origins();
  private String member = "";
  private Optional<TracingSettings> tracingSettings = Optional.empty();
  private volatile @Nullable Tracing tracing;
  private volatile Consumer<Event> recordLater = _ -> {};

  public Telemetry(
      Options options, AlertmanagerFile.Read config, Network network, PrometheusRegistry registry) {
    this.network = network;
    this.logsSilences = options.alerts().logSilences();
    this.recorder =
        options.query().features().contains("event-recorder")
            ? Optional.of(
                new EventRecorder(
                    config.eventOutputs(),
                    Networks.hostName(),
                    peerPosition(registry)::get,
                    network,
                    registry))
            : Optional.empty();
  }

  private static Supplier<Integer> peerPosition(PrometheusRegistry registry) {
    var gauges = new GaugeReading(registry);
    return Suppliers.memoizeWithExpiration(
        () -> (int) gauges.value("alertmanager_peer_position").orElse(0), Duration.ofSeconds(1));
  }

  /// Sets the name in this member's spans, and exchanges trace context with its peers while tracing
  /// is on.
  void traceAs(String name, Optional<PeerChannel> peers) {
    member = name;
    peers.ifPresent(channel -> {
      origins.shareWith(channel);
      channel.serve(
          message -> CompletableFuture.completedFuture(message).thenApply(this::receiveOrigins));
    });
  }

  private byte[] receiveOrigins(byte[] message) {
    if (tracing != null) {
      origins.receive(message);
    }
    return new byte[0];
  }

  /// Applies a configuration, and returns its pipeline with the notifiers observed.
  PipelineConfig use(AlertmanagerFile.Read read) {
    useTracing(read.tracing());
    recorder.ifPresent(events -> events.use(read.eventOutputs()));
    if (recorder.isEmpty() && !read.eventOutputs().isEmpty()) {
      LOG.warn("event_recorder records nothing without --enable-feature=event-recorder");
    }
    PipelineConfig config = read.pipeline();
    if (tracing == null && recorder.isEmpty()) {
      return config;
    }
    List<Receiver> receivers =
        config.receivers().stream().map(receiver -> observed(receiver, config.route())).toList();
    return config.withReceivers(receivers);
  }

  private void useTracing(Optional<TracingSettings> settings) {
    // With TLS settings the exporter is always replaced, because their files may have changed.
    if (settings.equals(tracingSettings)
        && settings.map(each -> each.tls().equals(Tls.DEFAULT)).orElse(true)) {
      return;
    }
    Tracing old = tracing;
    try {
      tracing = settings.isPresent() ? new Tracing(settings.get(), network, member, origins) : null;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      LOG.atError()
          .addKeyValue("err", e.getMessage())
          .log("Applying the tracing configuration failed; tracing is unchanged");
      return;
    }
    tracingSettings = settings;
    if (settings.isEmpty()) {
      origins.clear();
    }
    LOG.info(settings.isPresent() ? "Tracing started" : "Tracing stopped");
    if (old != null) {
      old.close();
    }
  }

  private Receiver observed(Receiver receiver, Route root) {
    return new Receiver(
        receiver.name(),
        receiver.labels(),
        receiver.integrations().stream().map(each -> observed(each, root)).toList());
  }

  private Integration observed(Integration plain, Route root) {
    return plain.with(
        new ObservedNotifier(plain.notifier(), request -> send(plain, request, root)));
  }

  /// Sends through `observed`, and leaves every other method to the integration's own notifier.
  public record ObservedNotifier(Notifier plain, Notifier observed) implements Notifier {
    @Override
    public SendResult send(SendRequest request) throws InterruptedException {
      return observed.send(request);
    }

    @Override
    public boolean hasTemplatedTarget() {
      return plain.hasTemplatedTarget();
    }

    @Override
    public Optional<FollowUp> followUp() {
      return plain.followUp();
    }

    @Override
    public boolean recordsOnly() {
      return plain.recordsOnly();
    }

    @Override
    public boolean editsMessages() {
      return plain.editsMessages();
    }

    @Override
    public boolean replacesMessages() {
      return plain.replacesMessages();
    }

    @Override
    public String target(Notification notification) {
      return plain.target(notification);
    }
  }

  private SendResult send(Integration integration, SendRequest request, Route root)
      throws InterruptedException {
    Tracing current = tracing;
    SendResult result =
        current == null ? integration.notifier().send(request) : current.send(integration, request);
    if (result instanceof SendResult.Delivered) {
      recorder.ifPresent(events -> events.delivered(request.notification(), integration, root));
    }
    return result;
  }

  /// A history that also reports its new entries.
  History observing(History history) {
    return new History() {
      @Override
      public void add(Event event) {
        history.add(event);
        recordLater.accept(event);
        Tracing current = tracing;
        if (current != null) {
          current.observe(event);
        }
      }

      @Override
      public List<Event> find(Predicate<Event> wanted, int most) {
        return history.find(wanted, most);
      }

      @Override
      public List<Event> of(Fingerprint alert, int most) {
        return history.of(alert, most);
      }
    };
  }

  /// Starts recording the pipeline's events. History entries precede the changes that they
  /// describe, so they are handled together after the loop's current task.
  void attach(EventLoop loop, AlertPipeline pipeline) {
    if (recorder.isEmpty()) {
      return;
    }
    var pending = new ArrayList<Event>();
    Runnable recordPending =
        () -> {
          List<Event> events = List.copyOf(pending);
          pending.clear();
          events.forEach(event -> recorder.get().observe(event, pipeline));
        };
    recordLater =
        event -> {
          pending.add(event);
          if (pending.size() == 1) {
            loop.executeUnbounded(recordPending);
          }
        };
  }

  void evaluated(List<Alert> alerts) {
    Tracing current = tracing;
    if (current != null && !alerts.isEmpty()) {
      current.evaluated(alerts);
    }
  }

  public <T> CompletableFuture<T> ingest(List<Alert> alerts, Supplier<CompletableFuture<T>> store) {
    Tracing current = tracing;
    return current == null ? store.get() : current.ingest(alerts, store);
  }

  /// Reports the difference between two versions of a silence.
  public void silenceChanged(Optional<Silence> before, Optional<Silence> after) {
    if (after.isEmpty() || after.equals(before)) {
      return;
    }
    Silence silence = after.get();
    SilenceChange change =
        before.isEmpty()
            ? SilenceChange.CREATE
            : silence.expired() ? SilenceChange.EXPIRE : SilenceChange.UPDATE;
    if (logsSilences) {
      change.log(silence);
    }
    recorder.ifPresent(events -> events.silenceChanged(change, silence));
  }

  /// Traces HTTP requests.
  public Handler.Wrapper requestHandler() {
    return new Handler.Wrapper() {
      @Override
      public boolean handle(Request request, Response response, Callback callback)
          throws Exception {
        Tracing current = tracing;
        return current == null
            ? super.handle(request, response, callback)
            : current.serve(request, response, () -> super.handle(request, response, callback));
      }
    };
  }

  @Override
  public void close() {
    useTracing(Optional.empty());
    recorder.ifPresent(EventRecorder::close);
  }
}
