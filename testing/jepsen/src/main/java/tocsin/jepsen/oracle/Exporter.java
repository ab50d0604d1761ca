package tocsin.jepsen.oracle;

import static tocsin.jepsen.oracle.Script.during;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// The scraped workloads. Each job has its own target, at the path of its name.
final class Exporter implements AutoCloseable {
  /// The job of the HA pair. It is steady, because a failover leaves a gap in its samples.
  static final String PAIR = "pair";

  /// Far enough from zero that every version of Prometheus extrapolates a new counter alike.
  static final long COUNTER_START = 1_000_000;

  /// An incident recurs only after the tolerance, so that one cannot stand in for the next.
  private static final int PERIOD = 32;

  private final HttpServer server;
  private final Script script;
  private final int fillerSeries;
  private final long created = System.currentTimeMillis();
  private final Map<String, Long> errors = new HashMap<>();

  Exporter(Script script, int fillerSeries) throws IOException {
    this.script = script;
    this.fillerSeries = fillerSeries;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::scrape);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void scrape(HttpExchange exchange) throws IOException {
    String job = exchange.getRequestURI().getPath().substring(1);
    long now = System.currentTimeMillis();
    long requests = COUNTER_START + (now - created) / 10;
    String text =
        job.equals(PAIR) ? line("pair_requests_total", job, requests) : service(job, now, requests);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /// The filler puts two equal counters into different remote write requests.
  private String service(String job, long now, long requests) {
    long step = script.stepAt(now) - script.delay(job);
    var text = new StringBuilder(line("accepted_total", job, requests));
    text.append(line("started", job, step >= 0 ? 1 : 0));
    text.append(line("requests_total", job, requests));
    long failed = errors.merge(job, during(step, 3, 6, PERIOD) ? 100L : 0L, Long::sum);
    text.append(line("errors_total", job, COUNTER_START + failed));
    text.append("service_info{instance=\"%s\",team=\"shop\"} 1\n".formatted(job));
    text.append(line("flapping", job, during(step, 0, 4, 8) ? 1 : 0));
    // After each incident, the condition returns several times for less than its `for`.
    boolean blips = during(step, 1, 5, PERIOD) || during(step, 9, 1, 4);
    text.append(line("blipping", job, blips ? 1 : 0));
    if (!during(step, 10, 6, PERIOD)) {
      text.append(line("heartbeat", job, 1));
    }
    // A series with its own timestamps, as cAdvisor's have, ends without a stale marker.
    text.append(
        "container_cpu_total{instance=\"%s\",pod=\"%d\"} %d %d\n"
            .formatted(job, Script.occurrences(step, 5, 16), requests, now));
    appendIncidents(text, job, step);
    for (int i = 0; i < fillerSeries; i++) {
      text.append("filler{n=\"").append(i).append("\"} ").append(requests).append('\n');
    }
    return text.append(line("finished_total", job, requests)).toString();
  }

  /// A short incident begins every four steps, so that every backlog holds whole ones. Every other
  /// host fails while its site is down, which inhibits its alert.
  private static void appendIncidents(StringBuilder text, String job, long step) {
    for (int i = 0; i < PERIOD / 4; i++) {
      String instance = job + "-" + i;
      boolean siteDown = i % 2 == 0 && during(step, 4 * i, 8, PERIOD);
      text.append(line("queue_length", instance, during(step, 4 * i, 4, PERIOD) ? 200 : 1));
      text.append(line("site_down", instance, siteDown ? 1 : 0));
      text.append(line("host_down", instance, during(step, 4 * i + 2, 4, PERIOD) ? 1 : 0));
    }
  }

  private static String line(String metric, String instance, long value) {
    return metric + "{instance=\"" + instance + "\"} " + value + "\n";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
