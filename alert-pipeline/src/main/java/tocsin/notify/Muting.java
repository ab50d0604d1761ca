package tocsin.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import tocsin.alert.Alert;
import tocsin.routing.Route;

/// The mute stages, in Alertmanager's order. The first that mutes an alert is its cause.
public final class Muting {
  private final List<MuteStage> stages;
  private final BiPredicate<Alert, Route> held;
  private final BiFunction<Alert, Route, Optional<String>> notDue;

  /// Why an alert is muted.
  public enum Cause {
    /// Another alert.
    INHIBITION("inhibition"),
    /// The route is outside its active times.
    ACTIVE_TIME("active_time_interval"),
    /// The route is within a mute time.
    MUTE_TIME("mute_time_interval"),
    /// A silence.
    SILENCE("silence");

    private final String word;

    Cause(String word) {
      this.word = word;
    }

    /// The value of upstream's metric label `reason`.
    public String word() {
      return word;
    }

    /// Describes the cause.
    ///
    /// @param by interval names, silence IDs or alert fingerprints
    public String words(List<String> by) {
      String how =
          switch (this) {
            case INHIBITION -> "inhibited by ";
            case ACTIVE_TIME -> "outside of ";
            case MUTE_TIME -> "muted by the time interval ";
            case SILENCE -> "silenced by ";
          };
      return how + String.join(", ", by);
    }
  }

  /// One reason to mute.
  public interface MuteStage {
    /// The cause that this stage reports.
    Cause cause();

    /// What mutes an alert, such as silence IDs; empty if nothing does.
    ///
    /// @param nominal the scheduled time of the flush, for time intervals
    /// @param wall the current time
    List<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall);
  }

  /// Stages in order.
  ///
  /// @param held whether a route sends an alert only where it was sent already
  /// @param notDue why a route leaves out an alert that nothing mutes, if it does
  public Muting(
      List<MuteStage> stages,
      BiPredicate<Alert, Route> held,
      BiFunction<Alert, Route, Optional<String>> notDue) {
    this.notDue = notDue;
    this.held = held;
    this.stages = List.copyOf(stages);
  }

  /// The muted alerts of a flush by cause, and then by what mutes them, such as silence IDs.
  Map<Cause, Map<List<String>, List<Alert>>> muted(Flush flush, Instant wall) {
    List<Alert> left = flush.alerts();
    var muted = new EnumMap<Cause, Map<List<String>, List<Alert>>>(Cause.class);
    for (MuteStage stage : stages) {
      var passed = new ArrayList<Alert>(left.size());
      for (Alert alert : left) {
        List<String> causes = stage.mutedBy(alert, flush.route(), flush.now(), wall);
        if (causes.isEmpty()) {
          passed.add(alert);
        } else {
          muted
              .computeIfAbsent(stage.cause(), _ -> new LinkedHashMap<>())
              .computeIfAbsent(causes, _ -> new ArrayList<>())
              .add(alert);
        }
      }
      left = passed;
    }
    return muted;
  }

  /// Describes the first thing that keeps an alert from a route, if anything does.
  Optional<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall) {
    for (MuteStage stage : stages) {
      List<String> by = stage.mutedBy(alert, route, nominal, wall);
      if (!by.isEmpty()) {
        return Optional.of(stage.cause().words(by));
      }
    }
    return notDue.apply(alert, route);
  }

  boolean isHeld(Alert alert, Route route) {
    return held.test(alert, route);
  }
}
