package tocsin.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

/// Turns the alerts that rules send into pages, as a pipeline without delays would. An alert that
/// is not sent again in time expires, which resolves it.
final class Pager implements AlertSink {
  private final EventLoop loop;
  private final List<Page> pages = new ArrayList<>();
  private final Map<Labels, Page> open = new HashMap<>();

  /// As in the pipeline, an older version of an alert does not replace a newer one.
  private final Map<Labels, Instant> updated = new HashMap<>();

  /// One notified incident.
  static final class Page {
    final Labels labels;
    final Instant paged;
    Instant start;
    Instant end = Instant.MAX;
    Instant resolved = Instant.MAX;
    boolean expired;
    private Instant validUntil = Instant.MAX;

    private Page(Alert alert, Instant paged) {
      this.labels = alert.labels();
      this.start = alert.startsAt();
      this.paged = paged;
    }

    /// From its start until the receiver heard of its end.
    Oracle.Incident asSeen() {
      return new Oracle.Incident(labels, start, resolved);
    }

    /// With the times that the alert carried.
    Oracle.Incident asStated() {
      return new Oracle.Incident(labels, start, end);
    }

    @Override
    public String toString() {
      return "%s from %s to %s, paged %s, resolved %s"
          .formatted(labels, start, end, paged, resolved);
    }
  }

  Pager(EventLoop loop) {
    this.loop = loop;
  }

  @Override
  public void accept(List<Alert> alerts) {
    expire();
    for (Alert alert : alerts) {
      if (alert.updatedAt().isBefore(updated.getOrDefault(alert.labels(), Instant.MIN))) {
        continue;
      }
      updated.put(alert.labels(), alert.updatedAt());
      if (!alert.isResolved(alert.updatedAt())) {
        Page page = open.computeIfAbsent(alert.labels(), _ -> begin(alert));
        page.start = Collections.min(List.of(page.start, alert.startsAt()));
        page.validUntil = alert.endsAt();
      } else if (open.containsKey(alert.labels())) {
        Page page = open.remove(alert.labels());
        page.start = Collections.min(List.of(page.start, alert.startsAt()));
        page.end = alert.endsAt();
        page.resolved = loop.now();
      }
    }
  }

  private Page begin(Alert alert) {
    pages.add(new Page(alert, loop.now()));
    return pages.getLast();
  }

  private void expire() {
    for (Page page : List.copyOf(open.values())) {
      if (page.validUntil.isBefore(loop.now())) {
        page.expired = true;
        page.end = page.validUntil;
        page.resolved = page.validUntil;
        open.remove(page.labels);
      }
    }
  }

  List<Page> pages() {
    expire();
    return pages;
  }
}
