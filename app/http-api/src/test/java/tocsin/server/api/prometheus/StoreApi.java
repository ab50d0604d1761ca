package tocsin.server.api.prometheus;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// Serves the query, series and exemplar APIs of a local store.
final class StoreApi implements AutoCloseable {
  private final LocalStore store;
  private final ClientWatch clients = ClientWatch.open();
  private final HttpServer server;
  private final HttpClient client = HttpClient.newHttpClient();

  StoreApi(Path folder, Instant now) throws Exception {
    var metrics = new PrometheusRegistry();
    store = LocalStore.open(StoreSettings.of(folder), metrics, new Random(1));
    var options = EngineOptions.SERVER;
    var engine = new Engine(store, options, Engine.Limits.SERVER, new EngineMetrics(metrics));
    var conventions = new PromConventions();
    var queries = new QueryHandlers(engine, (_, _, _, _) -> Optional.empty(), clients, () -> now);
    server =
        LoopbackServer.start(
            "",
            List.of(
                new Errors(List.of(conventions)),
                conventions,
                queries.instantHandler(),
                queries.rangeHandler(),
                new SeriesResource(store, Parser::selector, new Metadata(MemoryBudget.unlimited())),
                new ExemplarsResource(store, text -> Parser.parse(text, options.parser()))),
            metrics);
  }

  LocalStore store() {
    return store;
  }

  void add(Labels labels, Instant at, double value) {
    store.append(List.of(new Sample(labels, at.toEpochMilli(), value)));
  }

  /// Returns the status and body for a path below `/api/v1/`.
  String get(String path) throws IOException, InterruptedException {
    int port = server.addresses().getFirst().getPort();
    URI address = URI.create("http://127.0.0.1:" + port + "/api/v1/" + path);
    HttpResponse<String> response =
        client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
    return response.statusCode() + " " + response.body().strip();
  }

  @Override
  public void close() throws IOException {
    client.close();
    server.close();
    clients.close();
    store.close();
  }
}
