package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WebhookSink.NotifiedAlert;
import tocsin.jepsen.process.WebhookSink.Page;

/// Records what the receiver got, which member sent it, and whether a delivery was logged before
/// its sender was killed.
public final class Deliveries implements AutoCloseable {
  /// Longer than the time in which a crash can explain a duplicate.
  private static final Duration RECENT = Duration.ofSeconds(5);

  private final Cluster cluster;
  private final WebhookSink sink;
  private final History history;
  private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();

  public Deliveries(Cluster cluster, WebhookSink sink, History history) {
    this.cluster = cluster;
    this.sink = sink;
    this.history = history;
  }

  /// Asks the running members, in the background, whether their notification logs have the last
  /// deliveries of the dead ones.
  public void readLogsOfSurvivors() {
    Instant since = Instant.now().minus(RECENT);
    List<Member> survivors =
        cluster.members().stream().filter(member -> member.daemon().isAlive()).toList();
    List<String> names = survivors.stream().map(Member::name).toList();
    sink.pages().stream()
        .filter(page -> page.respondedAt().isAfter(since) && !names.contains(sender(page)))
        .flatMap(page -> page.alerts().stream())
        .filter(alert -> alert.status().equals("firing"))
        .forEach(
            alert -> survivors.forEach(member -> readers.execute(() -> readLog(member, alert))));
  }

  private void readLog(Member member, NotifiedAlert alert) {
    Outcome outcome;
    try {
      outcome = hasLogged(member, alert) ? Outcome.OK : Outcome.FAILED;
    } catch (UncheckedIOException _) {
      outcome = Outcome.UNKNOWN;
    }
    add(Instant.now(), "logged", outcome, member.name(), alert, "");
  }

  /// Always false for Alertmanager, which has no API for its notification log.
  private static boolean hasLogged(Member member, NotifiedAlert alert) {
    Http.Answer answer =
        Http.get(member.uri("/api/tocsin/v1/explain?fingerprint=" + alert.fingerprint()));
    return answer.status() == 200
        && answer.json().path("routes").findValues("asFiring").stream()
            .anyMatch(JsonNode::asBoolean);
  }

  /// Adds all notifications to the history.
  public void read() {
    for (Page page : sink.pages()) {
      Outcome outcome = page.answered() / 100 == 2 ? Outcome.OK : Outcome.FAILED;
      String detail = Duration.between(page.at(), page.respondedAt()) + " " + page.groupKey();
      for (NotifiedAlert alert : page.alerts()) {
        add(page.at(), "notified-" + alert.status(), outcome, sender(page), alert, detail);
      }
    }
  }

  /// Each member has its own HTTP port, which is part of its default external URL.
  private String sender(Page page) {
    return cluster.nameAtWebPort(URI.create(page.externalUrl()).getPort()).orElse("");
  }

  private void add(
      Instant at, String kind, Outcome outcome, String member, NotifiedAlert alert, String detail) {
    if (alert.name().equals(EventWorkload.NAME)) {
      history.add(new Event(at, alert.name(), kind, outcome, member, alert.instance(), detail));
      return;
    }
    String workload =
        alert.name().startsWith(QuietWorkload.NAME) ? QuietWorkload.NAME : PageWorkload.NAME;
    history.add(new Event(at, workload, kind, outcome, member, alert.name(), detail));
  }

  /// Waits for the reads of notification logs.
  @Override
  public void close() {
    readers.close();
  }
}
