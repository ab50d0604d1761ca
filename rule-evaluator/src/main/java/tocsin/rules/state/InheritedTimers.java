package tocsin.rules.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;

/// Moves the start of pending alerts back to the one that another rule engine has for them.
final class InheritedTimers {
  private final Map<Labels, List<InheritedTimer>> byAlert;

  InheritedTimers(List<InheritedTimer> timers) {
    byAlert = timers.stream().collect(Collectors.groupingBy(InheritedTimer::alert));
  }

  /// The alert's state, with the inherited start if it has one.
  Optional<AlertState> applyTo(AlertingRules.Evaluation evaluation, RuleAlert alert) {
    if (alert.state().orElse(null) instanceof AlertState.Pending pending) {
      for (InheritedTimer timer : byAlert.getOrDefault(alert.labels(), List.of())) {
        if (timer.pendingSince().equals(pending.activeAt())
            && timer.activeAt().isBefore(pending.activeAt())
            && timer.group().equals(evaluation.group().key())
            && timer.rule().equals(evaluation.spec().identity())) {
          return Optional.of(new AlertState.Pending(timer.activeAt()));
        }
      }
    }
    return alert.state();
  }
}
