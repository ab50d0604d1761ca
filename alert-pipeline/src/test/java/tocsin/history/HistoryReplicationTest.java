package tocsin.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.cluster.PeerChannel;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.testkit.Await;

/// Real history files that replicate over an in-process channel.
final class HistoryReplicationTest {
  private static final Instant NOW = Instant.parse("2026-01-10T00:00:00Z");

  private record Member(DiskHistory history, HistoryReplication replication) {
    List<String> details(EventQuery query) throws InterruptedException {
      Await.until(
          "the member has caught up",
          () -> history.flush() && replication.catchUp(Duration.ofMinutes(1)).isEmpty());
      return history.store().oldest(query).map(each -> each.event().detail()).toList();
    }
  }

  private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers =
      new ConcurrentHashMap<>();
  private final Map<String, Member> members = new HashMap<>();
  private @TempDir Path folder;

  /// Every start has an empty disk.
  private Member start(String name) throws IOException {
    var settings =
        new HistorySettings(
            name, "host-" + name, 4 << 20, Duration.ofDays(1), 1 << 20, InstantSource.fixed(NOW));
    var history =
        new DiskHistory(
            Files.createTempDirectory(folder, name), settings, new PrometheusRegistry());
    var member =
        new Member(
            history,
            new HistoryReplication(
                history,
                new PeerChannel() {
                  @Override
                  public Set<String> peers() {
                    return handlers.keySet().stream()
                        .filter(peer -> !peer.equals(name))
                        .collect(Collectors.toSet());
                  }

                  @Override
                  public CompletableFuture<byte[]> request(
                      String peer, byte[] content, Duration timeout) {
                    return CompletableFuture.completedFuture(content)
                        .thenCompose(bytes -> handlers.get(peer).apply(bytes));
                  }

                  @Override
                  public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
                    handlers.put(name, handler);
                  }
                }));
    members.put(name, member);
    return member;
  }

  private void stop(String name) {
    handlers.remove(name);
    Member member = members.remove(name);
    member.replication().close();
    member.history().close();
  }

  @AfterEach
  void stopAll() {
    List.copyOf(members.keySet()).forEach(this::stop);
  }

  private static Event sentBy(long millisAgo, String member) {
    return Event.of(
        NOW.minusMillis(millisAgo),
        Event.Kind.DELIVERED_BY_PEER,
        List.of(new Fingerprint(1)),
        "g",
        "pager/webhook[0]",
        new Detail.SentByPeer(member, 1, 0));
  }

  private static Event event(long millisAgo, Event.Kind kind, String detail) {
    return Event.of(
        NOW.minusMillis(millisAgo),
        kind,
        List.of(new Fingerprint(1)),
        "g",
        "pager/webhook[0]",
        new Detail.Unknown(detail));
  }

  @Test
  void attemptsSurviveTheSenderAndReachLaterMembers() throws Exception {
    Member b = start("b");
    start("a").history().add(event(2, Event.Kind.RETRIED, "503"));
    assertThat(b.details(EventQuery.ALL)).containsExactly("503");
    stop("a");

    Member c = start("c");
    assertThat(c.details(EventQuery.ALL)).containsExactly("503");
    assertThat(c.history().store().host("a")).isEqualTo("host-a");
    assertThat(start("a").details(EventQuery.ALL)).containsExactly("503");
  }

  @Test
  void sharedObservationsAppearOnceAndEveryDeliveryAppears() throws Exception {
    for (Member member : List.of(start("a"), start("b"))) {
      member.history().add(event(4, Event.Kind.GROUPED, "grouped"));
      member.history().add(event(3, Event.Kind.DELIVERED, "ok"));
      member.history().add(sentBy(3, "a"));
      member.history().add(sentBy(1, "old"));
    }
    for (Member member : members.values()) {
      assertThat(member.details(EventQuery.ALL))
          .containsExactly("grouped", "ok", "ok", "by member old: 1 firing, 0 resolved");
    }
  }

  @Test
  void anUnreachablePeerIsReported() throws Exception {
    handlers.put("b", _ -> CompletableFuture.failedFuture(new IOException("unreachable")));
    assertThat(start("a").replication().catchUp(Duration.ofMinutes(1))).containsExactly("b");
  }

  @Test
  void eventsPastTheRetentionAreHiddenAndThenDeleted() throws Exception {
    Member a = start("a");
    a.history().add(event(Duration.ofDays(2).toMillis(), Event.Kind.DELIVERED, "old"));
    assertThat(a.details(EventQuery.ALL)).isEmpty();
    a.history().store().applyRetention();
    assertThat(a.history().store().bytes()).isZero();
    a.history().add(event(1, Event.Kind.DELIVERED, "new"));
    assertThat(a.details(EventQuery.ALL)).containsExactly("new");
  }

  @Test
  void aDroppedEventIsReportedOnPeers() throws Exception {
    Member a = start("a");
    Member b = start("b");
    a.history().add(event(2, Event.Kind.RETRIED, "x".repeat(2 << 20)));
    assertThat(a.details(EventQuery.ALL)).isEmpty();
    a.history().add(event(1, Event.Kind.DELIVERED, "ok"));
    assertThat(b.details(EventQuery.ALL)).contains("ok");
    assertThat(b.history().store().gaps(Instant.MIN)).singleElement().asString().contains("host-a");
  }

  @Test
  void indexedQueriesAndPagesFromAnyMemberMatchAFullScan() throws Exception {
    List<Member> both = List.of(start("a"), start("b"));
    var random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      Labels labels = Labels.of("alertname", "A", "instance", "ü" + random.nextInt(500));
      both.get(random.nextInt(2))
          .history()
          .add(
              Event.of(
                  NOW.minusSeconds(2_000 - i / 10 + random.nextInt(20)),
                  Event.Kind.RECEIVED,
                  labels,
                  "n" + i));
    }
    Member a = both.getFirst();
    List<String> all = a.details(EventQuery.ALL);
    assertThat(all).hasSize(10_000).isEqualTo(both.getLast().details(EventQuery.ALL));
    Labels one = Labels.of("alertname", "A", "instance", "ü7");
    assertThat(a.details(EventQuery.ALL.where(event -> event.labels().equals(one))))
        .isNotEmpty()
        .isEqualTo(a.details(EventQuery.ALL.alerts(Set.of(one.fingerprint()))))
        .isEqualTo(a.details(EventQuery.ALL.labels(List.of(Matcher.equal("instance", "ü7")))));

    var paged = new ArrayList<String>();
    String cursor = "";
    do {
      EventPage page =
          EventPage.read(
              both.get(random.nextInt(2)).history().store(), EventQuery.ALL, cursor, 777);
      page.events().forEach(each -> paged.add(each.event().detail()));
      cursor = page.next();
    } while (!cursor.isEmpty());
    assertThat(paged).isEqualTo(all.reversed());
  }
}
