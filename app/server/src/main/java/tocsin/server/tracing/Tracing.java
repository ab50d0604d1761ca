package tocsin.server.tracing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.config.alertmanager.TracingSettings;
import tocsin.history.Event;
import tocsin.http.Network;
import tocsin.labels.Fingerprint;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.server.tracing.Origins.Origin;
import tocsin.version.Version;

/// Creates the spans of one `tracing` configuration. An alert's later spans, on any member,
/// continue the trace of the request or the evaluation that made it fire or resolve. Thread-safe.
public final class Tracing implements AutoCloseable {
  private static final int MAX_EVALUATED = 100_000;
  private static final int MAX_LINKS = 128;
  private static final int MAX_NAMED = 32;

  /// An evaluation that began earlier than this is being repeated over a backlog.
  private static final Duration LONGEST_EVALUATION = Duration.ofMinutes(5);

  private final SdkTracerProvider provider;
  private final Tracer tracer;
  private final Origins origins;

  /// The evaluation that produced each alert, until the alert is stored.
  private final Cache<Fingerprint, SpanContext> evaluations =
      CacheBuilder.newBuilder().maximumSize(MAX_EVALUATED).build();

  /// Starts an exporter.
  ///
  /// @param member the name that its spans carry
  public Tracing(TracingSettings settings, Network network, String member, Origins origins)
      throws IOException, GeneralSecurityException {
    this.origins = origins;
    provider =
        SdkTracerProvider.builder()
            .addResource(
                Resource.builder()
                    .put("service.name", "alertmanager")
                    .put("service.version", Version.ALERTMANAGER)
                    .put("service.instance.id", member)
                    .put("tocsin.version", Version.TOCSIN)
                    .build())
            .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(settings.samplingFraction())))
            .addSpanProcessor(
                BatchSpanProcessor.builder(new OtlpExporter(settings, network)).build())
            .build();
    tracer = provider.get("tocsin");
  }

  /// Handles a request in a server span, which continues the client's W3C trace context.
  public boolean serve(Request request, Response response, Callable<Boolean> handler)
      throws Exception {
    String path = Request.getPathInContext(request);
    Span span =
        tracer
            .spanBuilder(request.getMethod() + " " + path)
            .setSpanKind(SpanKind.SERVER)
            .setParent(
                W3CTraceContextPropagator.getInstance()
                    .extract(Context.root(), request.getHeaders(), new Headers()))
            .setAttribute("http.request.method", request.getMethod())
            .setAttribute("url.path", path)
            .startSpan();
    Request.addCompletionListener(
        request,
        failure ->
            span.setAttribute("http.response.status_code", response.getStatus())
                .setStatus(
                    failure != null || response.getStatus() >= 500
                        ? StatusCode.ERROR
                        : StatusCode.UNSET)
                .end());
    return Context.root().with(span).wrap(handler).call();
  }

  /// Adds a span for the evaluation of rules that has just produced these alerts.
  public void evaluated(List<Alert> alerts) {
    Instant now = Instant.now();
    Instant began = Collections.max(alerts, Comparator.comparing(Alert::updatedAt)).updatedAt();
    boolean isCurrent = began.isBefore(now) && began.plus(LONGEST_EVALUATION).isAfter(now);
    Span span =
        named(tracer.spanBuilder("rules.Eval"), alerts)
            .setNoParent()
            .setStartTimestamp(isCurrent ? began : now)
            .startSpan();
    alerts.forEach(alert -> evaluations.put(alert.fingerprint(), span.getSpanContext()));
    span.end();
  }

  /// Stores alerts in a span that ends when they are durable.
  public <T> CompletableFuture<T> ingest(List<Alert> alerts, Supplier<CompletableFuture<T>> store) {
    SpanBuilder builder = named(tracer.spanBuilder("provider.mem.Put"), alerts);
    if (!Span.current().getSpanContext().isValid()) {
      List<Fingerprint> ids = fingerprints(alerts);
      follow(builder, evaluations.getAllPresent(ids).values());
      evaluations.invalidateAll(ids);
    }
    Span span = builder.startSpan();
    origins.stored(alerts, span.getSpanContext());
    return store
        .get()
        .whenComplete((_, failure) ->
            span.setStatus(failure == null ? StatusCode.UNSET : StatusCode.ERROR).end());
  }

  /// Adds a span for a decision of the pipeline about a group.
  public void observe(Event event) {
    if (event.group().isEmpty()) {
      return;
    }
    String name =
        switch (event.kind()) {
          case GROUPED -> "dispatch.AggregationGroup.insert";
          case SILENCED, INHIBITED -> "notify.MuteStage.Exec";
          case TIME_MUTED -> "notify.TimeMuteStage.Exec";
          case HELD -> "notify.DedupStage.Exec";
          default -> "tocsin." + event.kind().word();
        };
    Collection<Origin> known = origins.of(event.alerts());
    SpanBuilder span = groupSpan(name, event.group(), event.receiver());
    follow(span, spans(known));
    named(span, event.alerts(), known.stream().map(Origin::name))
        .setAttribute("alerting.detail", event.detail())
        .startSpan()
        .end();
  }

  /// Makes one delivery attempt in a client span.
  public SendResult send(Integration integration, SendRequest request) throws InterruptedException {
    Notification notification = request.notification();
    List<Fingerprint> alerts = fingerprints(notification.alerts());
    SpanBuilder builder =
        groupSpan("notify.Integration.Notify", notification.groupKey(), notification.receiver())
            .setSpanKind(SpanKind.CLIENT)
            .setAttribute("alerting.notify.integration.name", integration.name())
            .setAttribute("alerting.notify.reason", notification.reason());
    Set<SpanContext> followed = spans(origins.of(alerts));
    follow(builder, followed);
    Span span = named(builder, notification.alerts()).startSpan();
    var headers = new HashMap<String, String>();
    W3CTraceContextPropagator.getInstance()
        .inject(Context.root().with(span), headers, (_, name, value) -> headers.put(name, value));
    span.setStatus(StatusCode.ERROR, "aborted");
    try {
      SendResult result = integration.notifier().send(request.withTraceHeaders(headers));
      switch (result) {
        case SendResult.Delivered delivered ->
            span.setStatus(StatusCode.OK).setAttribute("alerting.notify.reply", delivered.reply());
        case SendResult.Retryable failure -> span.setStatus(StatusCode.ERROR, failure.cause());
        case SendResult.Refused failure -> span.setStatus(StatusCode.ERROR, failure.cause());
      }
      return result;
    } finally {
      // With a short group_wait, a peer's trace context can arrive after the attempt began.
      spans(origins.of(alerts)).stream()
          .filter(origin -> origin.isSampled() && !followed.contains(origin))
          .forEach(span::addLink);
      span.end();
    }
  }

  private SpanBuilder groupSpan(String name, String group, String receiver) {
    return tracer
        .spanBuilder(name)
        .setAttribute("alerting.aggregation_group.key", group)
        .setAttribute("alerting.notify.receiver.name", receiver);
  }

  /// Makes the first sampled cause the parent of a span. The other causes become links.
  private static void follow(SpanBuilder span, Collection<SpanContext> causes) {
    List<SpanContext> known =
        causes.stream()
            .distinct()
            .sorted(Comparator.comparing(SpanContext::isSampled).reversed())
            .limit(MAX_LINKS)
            .toList();
    span.setParent(
        known.isEmpty() ? Context.root() : Context.root().with(Span.wrap(known.getFirst())));
    known.stream().skip(1).filter(SpanContext::isSampled).forEach(span::addLink);
  }

  private static SpanBuilder named(SpanBuilder span, List<Alert> alerts) {
    return named(span, fingerprints(alerts), alerts.stream().map(Alert::name));
  }

  /// Adds the names and fingerprints of a span's alerts.
  private static SpanBuilder named(
      SpanBuilder span, List<Fingerprint> alerts, Stream<String> names) {
    setOneOrMany(span, "name", names);
    setOneOrMany(span, "fingerprint", alerts.stream().map(Fingerprint::toString));
    return span.setAttribute("alerting.alerts.count", alerts.size());
  }

  /// A single value has Alertmanager's attribute, and several have a list.
  private static void setOneOrMany(SpanBuilder span, String field, Stream<String> values) {
    List<String> listed = values.distinct().limit(MAX_NAMED).toList();
    if (listed.size() == 1) {
      span.setAttribute("alerting.alert." + field, listed.getFirst());
    } else if (!listed.isEmpty()) {
      span.setAttribute(AttributeKey.stringArrayKey("alerting.alerts." + field + "s"), listed);
    }
  }

  private static List<Fingerprint> fingerprints(List<Alert> alerts) {
    return alerts.stream().map(Alert::fingerprint).toList();
  }

  private static Set<SpanContext> spans(Collection<Origin> origins) {
    return origins.stream().map(Origin::span).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /// Exports the remaining spans, waiting for up to five seconds.
  @Override
  public void close() {
    provider.shutdown().join(5, TimeUnit.SECONDS);
  }

  private static final class Headers implements TextMapGetter<HttpFields> {
    @Override
    public @Nullable String get(@Nullable HttpFields fields, String name) {
      return fields == null ? null : fields.get(name);
    }
  }
}
