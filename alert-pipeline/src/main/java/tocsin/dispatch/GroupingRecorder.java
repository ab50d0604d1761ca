package tocsin.dispatch;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;

/// Records which alerts joined which groups. It writes one history event for each group and loop
/// turn, so that a storm does not repeat the group key for each alert. Confined to one loop.
final class GroupingRecorder {
  private final EventLoop loop;
  private final Recorder recorder;
  private final Map<Group, List<Fingerprint>> alerts = new LinkedHashMap<>();
  private Instant at = Instant.EPOCH;

  GroupingRecorder(EventLoop loop, Recorder recorder) {
    this.loop = loop;
    this.recorder = recorder;
  }

  void add(Group group, Alert alert) {
    boolean first = alerts.isEmpty();
    alerts.computeIfAbsent(group, _ -> new ArrayList<>(1)).add(alert.fingerprint());
    if (first) {
      at = loop.now();
      try {
        loop.execute(this::record);
      } catch (RejectedExecutionException e) {
        record(); // the loop is full
      }
    }
  }

  void record() {
    if (alerts.isEmpty()) {
      return;
    }
    alerts.forEach((group, joined) ->
        recorder.add(
            Event.of(
                at,
                Event.Kind.GROUPED,
                joined,
                group.key(),
                group.route().receiver(),
                new Detail.Grouped(group.state().nextFlush()))));
    alerts.clear();
  }
}
