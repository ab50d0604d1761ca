package tocsin.jepsen.oracle;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Spreads the senders' requests over the members, and copies their samples to the [Reference].
/// While no member accepts a request, it gets no response, so a backlog builds up in its sender.
final class LoadBalancer implements AutoCloseable {
  private static final int UNAVAILABLE = 503;
  private static final List<String> FORWARDED_HEADERS =
      List.of(
          "Content-Type",
          "Content-Encoding",
          "User-Agent",
          "X-Prometheus-Remote-Write-Version",
          "X-VictoriaMetrics-Remote-Write-Version");

  private final HttpServer server;
  private final List<Member> members;
  private final Phases phases;
  private final Reference reference;
  private final AtomicInteger next = new AtomicInteger();
  private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
  private volatile Set<Member> excluded = Set.of();
  private volatile Set<String> stalled = Set.of();
  private volatile boolean closed;

  /// @param visibleFrom the oracle sees no sample before this time, nor before its timestamp
  record Request(
      String sender,
      String path,
      Map<String, String> headers,
      byte[] body,
      List<Sample> samples,
      long visibleFrom) {}

  /// A request with samples, and the member's response.
  record Write(
      Instant at, String sender, String member, int samples, Instant oldest, Http.Answer answer) {}

  LoadBalancer(List<Member> members, Phases phases, Reference reference) throws IOException {
    this.members = members;
    this.phases = phases;
    this.reference = reference;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::receive);
    server.start();
  }

  /// The remote write URL of a sender.
  String url(String sender) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + sender;
  }

  void exclude(Set<Member> value) {
    excluded = value;
  }

  /// Holds up the requests of these senders.
  void stall(Set<String> senders) {
    stalled = senders;
  }

  List<Write> writes() {
    return List.copyOf(writes);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var headers = new HashMap<String, String>();
      for (String name : FORWARDED_HEADERS) {
        Optional.ofNullable(exchange.getRequestHeaders().getFirst(name))
            .ifPresent(value -> headers.put(name, value));
      }
      byte[] body = exchange.getRequestBody().readAllBytes();
      // vmagent first tries its own protocol, which a member refuses.
      List<Sample> sent =
          "snappy".equals(headers.get("Content-Encoding")) ? RemoteWrite.decode(body) : List.of();
      List<Sample> samples = sent.stream().map(this::avoidEdges).toList();
      var request =
          new Request(
              exchange.getRequestURI().getPath().substring(1),
              "/api/v1/write",
              headers,
              samples.equals(sent) ? body : RemoteWrite.encode(samples),
              samples,
              0);
      exchange.sendResponseHeaders(deliver(request), -1);
    }
  }

  private Sample avoidEdges(Sample sample) {
    return sample.movedBy(phases.avoid(sample.timestamp()) - sample.timestamp());
  }

  /// Tries the members in turn until one accepts or refuses the request. Returns its status.
  int deliver(Request request) {
    reference.add(request.samples(), request.visibleFrom());
    while (!closed) {
      Member member = members.get(next.getAndIncrement() % members.size());
      int status =
          excluded.contains(member) || stalled.contains(request.sender())
              ? UNAVAILABLE
              : send(request, member);
      if (status < 500 && status != 429) {
        return status;
      }
      Waiting.pause(Duration.ofMillis(20));
    }
    return UNAVAILABLE;
  }

  private int send(Request request, Member member) {
    Http.Answer answer;
    try {
      answer = Http.post(member.uri(request.path()), request.headers(), request.body());
    } catch (UncheckedIOException e) {
      return UNAVAILABLE;
    }
    request.samples().stream()
        .mapToLong(Sample::timestamp)
        .min()
        .ifPresent(oldest ->
            writes.add(
                new Write(
                    Instant.now(),
                    request.sender(),
                    member.name(),
                    request.samples().size(),
                    Instant.ofEpochMilli(oldest),
                    answer)));
    return answer.status();
  }

  @Override
  public void close() {
    closed = true;
    server.stop(0);
  }
}
