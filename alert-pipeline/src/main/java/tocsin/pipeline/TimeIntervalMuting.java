package tocsin.pipeline;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.notify.Muting;
import tocsin.notify.Muting.Cause;
import tocsin.notify.Muting.MuteStage;
import tocsin.routing.Route;
import tocsin.timeinterval.TimeInterval;

/// Applies the configured time intervals to routes.
public final class TimeIntervalMuting {
  private final Map<String, List<TimeInterval>> intervals;

  public TimeIntervalMuting(Map<String, List<TimeInterval>> intervals) {
    this.intervals = intervals;
  }

  private boolean isWithin(String name, Instant at) {
    return intervals.getOrDefault(name, List.of()).stream().anyMatch(each -> each.contains(at));
  }

  /// The route's active intervals, if it is outside all of them.
  List<String> inactive(Route route, Instant at) {
    List<String> active = route.activeTimeIntervals();
    return active.stream().anyMatch(name -> isWithin(name, at)) ? List.of() : active;
  }

  /// The intervals that mute a route.
  List<String> mute(Route route, Instant at) {
    return route.muteTimeIntervals().stream().filter(name -> isWithin(name, at)).toList();
  }

  /// The intervals that mute or deactivate a route, as the API shows them.
  List<String> mutedBy(Route route, Instant at) {
    List<String> inactive = inactive(route, at);
    return inactive.isEmpty() ? mute(route, at) : inactive;
  }

  /// The same as text; empty if the route is active.
  public String why(Route route, Instant at) {
    List<String> inactive = inactive(route, at);
    if (!inactive.isEmpty()) {
      return Cause.ACTIVE_TIME.words(inactive);
    }
    List<String> mute = mute(route, at);
    return mute.isEmpty() ? "" : Cause.MUTE_TIME.words(mute);
  }

  MuteStage activeTimes() {
    return new Stage(Cause.ACTIVE_TIME, this::inactive);
  }

  MuteStage muteTimes() {
    return new Stage(Cause.MUTE_TIME, this::mute);
  }

  private interface Question {
    List<String> ask(Route route, Instant at);
  }

  private record Stage(Muting.Cause cause, Question question) implements MuteStage {
    @Override
    public List<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall) {
      return question.ask(route, nominal);
    }
  }
}
