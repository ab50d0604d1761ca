package tocsin.pipeline;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/// Joins the deliveries of one alert into a clause with a single time.
public final class SentSummary {
  private static final int MAX_NAMED = 4;

  private final Set<String> receivers = new LinkedHashSet<>();
  private final TreeSet<Instant> times = new TreeSet<>();
  private final Set<String> remarks = new LinkedHashSet<>();

  /// Notes that an integration of a receiver accepted the alert.
  public void add(String receiver, Instant at) {
    receivers.add(receiver);
    times.add(at.truncatedTo(ChronoUnit.SECONDS));
  }

  /// Adds a clause, unless another delivery had the same.
  public void remark(String clause) {
    remarks.add(clause);
  }

  /// For example `Sent to pager and ana, last at …`. It needs at least one delivery.
  public String text() {
    List<String> names = List.copyOf(receivers);
    int listed = Math.min(names.size(), MAX_NAMED) - 1;
    String last = names.size() > MAX_NAMED ? (names.size() - listed) + " more" : names.getLast();
    String who = listed == 0 ? last : String.join(", ", names.subList(0, listed)) + " and " + last;
    var text = new StringJoiner("; ");
    text.add(
        "Sent to " + who + (listed > 0 && times.size() > 1 ? ", last at " : " at ") + times.last());
    remarks.forEach(text::add);
    return text.toString();
  }
}
