package tocsin.nflog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Fingerprint;
import tocsin.testkit.HomeReplication;
import tocsin.testkit.SimLoop;

final class NotificationLogTest {
  @Test
  void anAlertThatALaterInheritedNotificationLacksNoLongerCountsAsNotified() {
    var loop = new SimLoop();
    Duration repeat = Duration.ofHours(4);
    var log =
        new NotificationLog(
            new HomeReplication("a").open(LogSchema.MAP, loop),
            loop,
            repeat,
            _ -> {},
            (_, _) -> {});
    var key = new LogKey("group", "pager", "webhook", 0);
    Set<Fingerprint> alert = Set.of(new Fingerprint(1));
    log.recordDelivery(key, log.basis(key, Set.of()), alert, Set.of(), Map.of(), repeat);
    loop.advance(Duration.ofMinutes(1));
    var ofOtherAlerts =
        new LogEntry(loop.now(), Set.of(), Set.of(), Set.of(), Map.of(), loop.now().plus(repeat));
    log.inherit(key, ofOtherAlerts, repeat);
    assertThat(log.last(key).orElseThrow().notified()).isEmpty();
    assertThat(log.last(key).orElseThrow().awaited()).isEqualTo(alert);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 2"})
  void anOlderInheritedNotificationReplacesOnlyOneThatNobodyGot(boolean sentSince, int notified) {
    var loop = new SimLoop();
    Duration repeat = Duration.ofHours(4);
    var log =
        new NotificationLog(
            new HomeReplication("a").open(LogSchema.MAP, loop),
            loop,
            repeat,
            _ -> {},
            (_, _) -> {});
    var key = new LogKey("group", "pager", "webhook", 0);
    var older =
        new LogEntry(
            loop.now(),
            Set.of(new Fingerprint(1)),
            Set.of(),
            Set.of(),
            Map.of(),
            loop.now().plus(repeat));
    loop.advance(Duration.ofMinutes(1));
    Set<Fingerprint> both = Set.of(new Fingerprint(1), new Fingerprint(2));
    Map<String, String> mark = Map.of(NotificationLog.ONLY_RECORDED, "1");
    log.recordDelivery(key, log.basis(key, Set.of()), both, Set.of(), mark, repeat);
    if (sentSince) {
      log.recordDelivery(key, log.basis(key, Set.of()), both, Set.of(), mark, repeat);
    }
    log.inherit(key, older, repeat);
    assertThat(log.last(key).orElseThrow().awaited()).hasSize(notified);
    assertThat(log.last(key).orElseThrow().receiverData()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5000, 5000, 0", "50007, 50000, 7"})
  void resolutionsAreCarriedOverOrCounted(int pending, int carried, int expectedDropped) {
    var loop = new SimLoop();
    var dropped = new AtomicInteger();
    var log =
        new NotificationLog(
            new HomeReplication("a").open(LogSchema.MAP, loop),
            loop,
            Duration.ofDays(5),
            dropped::addAndGet,
            (_, _) -> {});
    var key = new LogKey("group", "pager", "webhook", 0);
    Set<Fingerprint> inDoubt =
        LongStream.range(0, pending).mapToObj(Fingerprint::new).collect(Collectors.toSet());
    log.recordDelivery(
        key, log.basis(key, inDoubt), Set.of(), Set.of(), Map.of(), Duration.ofHours(4));
    assertThat(log.last(key).orElseThrow().awaited().size()).isEqualTo(carried);
    assertThat(dropped).hasValue(expectedDropped);
  }
}
