package tocsin.server.replay;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.pipeline.AlertPipeline;

/// Finds the first notification of each incident of an alert to each receiver, during one run.
final class FirstPages {
  private static final int MAX_PAGES = 200_000;

  private final Map<Fingerprint, Period> current = new HashMap<>();
  private final List<Period> paged = new ArrayList<>();
  private long bytesLeft;
  private int count;
  private boolean isCut;

  private record Sent(String person, Instant at) {}

  private static final class Period {
    final Labels labels;
    final Instant start;
    final Map<String, Sent> receivers = new TreeMap<>();
    Instant end;
    boolean acknowledged;

    Period(Labels labels, Instant start) {
      this.labels = labels;
      this.start = start;
      this.end = start;
    }
  }

  FirstPages(long bytes) {
    bytesLeft = bytes;
  }

  void watch(AlertPipeline pipeline, InstantSource clock) {
    pipeline.onArrival(alert -> arrived(alert, clock.instant()));
    pipeline
        .acks()
        .listen((alert, ack) -> {
          Period period = current.get(alert);
          if (period != null && !ack.withdrawn()) {
            period.acknowledged = true;
          }
        });
  }

  private void arrived(Alert alert, Instant now) {
    Period period = current.get(alert.fingerprint());
    if (period != null && period.end.isAfter(now)) {
      period.end = alert.endsAt();
    } else if (!alert.isResolved(now)) {
      var next = new Period(alert.labels(), now);
      next.end = alert.endsAt();
      current.put(alert.fingerprint(), next);
    }
  }

  void notified(Notification sent, String receiver, String person, Instant at) {
    for (Alert alert : sent.alerts()) {
      Period period = current.get(alert.fingerprint());
      if (period == null
          || alert.isResolved(sent.now())
          || period.receivers.containsKey(receiver)) {
        continue;
      }
      bytesLeft -= ReplayCost.ofItem(period.receivers.isEmpty() ? period.labels : Labels.EMPTY);
      isCut |= bytesLeft < 0 || ++count > MAX_PAGES;
      if (isCut) {
        return;
      }
      if (period.receivers.isEmpty()) {
        paged.add(period);
      }
      period.receivers.put(receiver, new Sent(person, at));
    }
  }

  /// Whether later pages did not fit.
  boolean isCut() {
    return isCut;
  }

  List<FirstPage> all() {
    var pages = new ArrayList<FirstPage>(count);
    for (Period each : paged) {
      each.receivers.forEach((receiver, sent) ->
          pages.add(
              new FirstPage(
                  each.labels,
                  receiver,
                  sent.person(),
                  sent.at(),
                  each.start,
                  each.end,
                  each.acknowledged)));
    }
    return pages;
  }
}
