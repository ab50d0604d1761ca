package tocsin.server.tracing;

import io.opentelemetry.exporter.internal.otlp.traces.TraceRequestMarshaler;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.alertmanager.TracingSettings;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;

/// Exports spans over OTLP with Jetty's client. The SDK's own senders need Kotlin or grpc-java, and
/// cannot apply `tls_config` or `destinations`.
final class OtlpExporter implements SpanExporter {
  private static final Logger LOG = LoggerFactory.getLogger(OtlpExporter.class);
  private static final int ATTEMPTS = 3;

  private final Transport transport;
  private final boolean gzip;

  /// Sends one export request.
  interface Transport {
    void send(byte[] message) throws IOException, InterruptedException;

    default void close() {}
  }

  OtlpExporter(TracingSettings settings, Network network)
      throws IOException, GeneralSecurityException {
    var headers = new HashMap<String, String>();
    for (var header : settings.headers().entrySet()) {
      headers.put(header.getKey(), header.getValue().reveal());
    }
    gzip = settings.gzip();
    if (gzip) {
      headers.put(settings.grpc() ? "grpc-encoding" : "Content-Encoding", "gzip");
    }
    headers.put("Content-Type", settings.grpc() ? "application/grpc" : "application/x-protobuf");
    transport =
        settings.grpc()
            ? new GrpcTransport(settings, headers, network)
            : http(settings, headers, network);
  }

  private static Transport http(
      TracingSettings settings, Map<String, String> headers, Network network) {
    var proxy = new HttpSettings.Proxy(Optional.empty(), Optional.empty(), true, Map.of());
    var sender =
        new HttpSender(
            new HttpSettings(
                new HttpSettings.Authorization.None(),
                settings.tls(),
                false,
                true,
                proxy,
                Map.of()),
            network);
    URI url = URI.create(settings.collector() + "/v1/traces");
    return message -> {
      var response =
          sender.send(new HttpSender.Request("POST", url, message, headers, settings.timeout()));
      if (!response.isSuccess()) {
        throw new IOException("HTTP status " + response.status());
      }
    };
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    try {
      var bytes = new ByteArrayOutputStream();
      try (OutputStream out = gzip ? new GZIPOutputStream(bytes) : bytes) {
        TraceRequestMarshaler.create(spans).writeBinaryTo(out);
      }
      sendWithRetries(bytes.toByteArray());
      return CompletableResultCode.ofSuccess();
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("spans", spans.size())
          .addKeyValue("err", e.getMessage())
          .log("Exporting spans failed; they were dropped");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return CompletableResultCode.ofFailure();
  }

  private void sendWithRetries(byte[] message) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        transport.send(message);
        return;
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
        Thread.sleep(Duration.ofSeconds(attempt));
      }
    }
  }

  @Override
  public CompletableResultCode flush() {
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode shutdown() {
    transport.close();
    return CompletableResultCode.ofSuccess();
  }
}
