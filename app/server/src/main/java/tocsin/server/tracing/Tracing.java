package tocsin.server.tracing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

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

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.config.TracingSettings;
import tocsin.history.Event;
import tocsin.http.Network;
import tocsin.labels.Fingerprint;
import tocsin.notify.Delivery;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.version.Version;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Creates the spans of one `tracing` configuration. An alert's later spans continue the trace of
/// the request that made it fire or resolve. Thread-safe.
public final class Tracing implements AutoCloseable {
    private static final int MAX_ORIGINS = 100_000;
    private static final int MAX_LINKS = 128;

    /// After this time, an alert's next refresh becomes its origin.
    private static final Duration ORIGIN_LIFETIME = Duration.ofHours(1);

    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final Cache<Fingerprint, Origin> origins =
            CacheBuilder.newBuilder()
                    .maximumSize(MAX_ORIGINS)
                    .expireAfterWrite(ORIGIN_LIFETIME)
                    .build();

    private record Origin(SpanContext span, boolean resolved) {}

    /// Starts an exporter.
    public Tracing(TracingSettings settings, Network network)
            throws IOException, GeneralSecurityException {
        provider =
                SdkTracerProvider.builder()
                        .addResource(
                                Resource.builder()
                                        .put("service.name", "alertmanager")
                                        .put("service.version", Version.ALERTMANAGER)
                                        .put("tocsin.version", Version.TOCSIN)
                                        .build())
                        .setSampler(
                                Sampler.parentBased(
                                        Sampler.traceIdRatioBased(settings.samplingFraction())))
                        .addSpanProcessor(
                                BatchSpanProcessor.builder(new OtlpExporter(settings, network))
                                        .build())
                        .build();
        tracer = provider.get("tocsin");
    }

    /// Handles a request in a server span, which continues the client's W3C trace context.
    public boolean serve(Request request, Response response, Callable<Boolean> handler)
            throws Exception {
        String path = Request.getPathInContext(request);
        Span span =
                tracer.spanBuilder(request.getMethod() + " " + path)
                        .setSpanKind(SpanKind.SERVER)
                        .setParent(
                                W3CTraceContextPropagator.getInstance()
                                        .extract(
                                                Context.root(),
                                                request.getHeaders(),
                                                new Headers()))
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

    /// Stores alerts in a span that ends when they are durable.
    public <T> CompletableFuture<T> ingest(
            List<Alert> alerts, Supplier<CompletableFuture<T>> store) {
        Span span =
                tracer.spanBuilder("provider.mem.Put")
                        .setAttribute("alerting.alerts.count", alerts.size())
                        .startSpan();
        for (Alert alert : alerts) {
            Origin known = origins.getIfPresent(alert.fingerprint());
            boolean resolved = alert.isResolved(alert.updatedAt());
            if (known == null || known.resolved() != resolved) {
                origins.put(alert.fingerprint(), new Origin(span.getSpanContext(), resolved));
            }
        }
        return store.get()
                .whenComplete((_, failure) ->
                        span.setStatus(failure == null ? StatusCode.UNSET : StatusCode.ERROR)
                                .end());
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
        groupSpan(name, event.alerts(), event.group(), event.receiver())
                .setAttribute("alerting.detail", event.detail())
                .startSpan()
                .end();
    }

    /// Makes one delivery attempt in a client span.
    public Delivery send(Integration integration, Notification notification)
            throws InterruptedException {
        Span span =
                groupSpan(
                                "notify.Integration.Notify",
                                notification.alerts().stream().map(Alert::fingerprint).toList(),
                                notification.groupKey(),
                                notification.receiver())
                        .setSpanKind(SpanKind.CLIENT)
                        .setAttribute("alerting.notify.integration.name", integration.name())
                        .setAttribute("alerting.notify.reason", notification.reason())
                        .startSpan();
        span.setStatus(StatusCode.ERROR, "aborted");
        try {
            Delivery result = integration.notifier().send(notification);
            switch (result) {
                case Delivery.Delivered _ -> span.setStatus(StatusCode.OK);
                case Delivery.TryLater failure -> span.setStatus(StatusCode.ERROR, failure.cause());
                case Delivery.Refused failure -> span.setStatus(StatusCode.ERROR, failure.cause());
            }
            return result;
        } finally {
            span.end();
        }
    }

    /// A span whose parent is the first sampled origin of the alerts. The other origins become
    /// links.
    private SpanBuilder groupSpan(
            String name, List<Fingerprint> alerts, String group, String receiver) {
        List<SpanContext> known =
                origins.getAllPresent(alerts).values().stream()
                        .map(Origin::span)
                        .distinct()
                        .sorted(Comparator.comparing(SpanContext::isSampled).reversed())
                        .limit(MAX_LINKS)
                        .toList();
        SpanBuilder span =
                tracer.spanBuilder(name)
                        .setParent(
                                known.isEmpty()
                                        ? Context.root()
                                        : Context.root().with(Span.wrap(known.getFirst())));
        known.stream().skip(1).filter(SpanContext::isSampled).forEach(span::addLink);
        return span.setAttribute("alerting.aggregation_group.key", group)
                .setAttribute("alerting.notify.receiver.name", receiver)
                .setAttribute("alerting.alerts.count", alerts.size());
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
