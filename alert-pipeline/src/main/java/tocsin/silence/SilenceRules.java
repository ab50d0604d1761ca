package tocsin.silence;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.LabelNames;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// Validates silences, with Alertmanager's messages.
final class SilenceRules {
  private SilenceRules() {}

  /// The first validation error, if any.
  static Optional<String> problem(List<Matcher> matchers, Instant startsAt, Instant endsAt) {
    return matcherProblem(matchers)
        .or(() ->
            endsAt.isBefore(startsAt)
                ? Optional.of("end time must not be before start time")
                : Optional.empty())
        .map(text -> "invalid silence: " + text);
  }

  static Optional<String> matcherProblem(List<Matcher> matchers) {
    if (matchers.isEmpty()) {
      return Optional.of("at least one matcher set required");
    }
    for (int i = 0; i < matchers.size(); i++) {
      String name = matchers.get(i).name();
      if (!LabelNames.isUtf8(name)) {
        return Optional.of(
            "invalid label matcher %d in set 0: invalid label name \"%s\"".formatted(i, name));
      }
    }
    if (matchers.stream().allMatch(SilenceRules::matchesEmpty)) {
      return Optional.of("matcher set 0: at least one matcher must not match the empty string");
    }
    return Optional.empty();
  }

  /// As in Alertmanager, a negative matcher never counts as matching the empty string.
  private static boolean matchesEmpty(Matcher matcher) {
    return (matcher.type() == MatchType.EQUAL || matcher.type() == MatchType.MATCHES)
        && matcher.matches("");
  }

  /// Whether a silence can be updated in place. Otherwise it is expired and replaced.
  static boolean canUpdate(Silence known, SilenceRequest wanted, Instant startsAt, Instant now) {
    if (!known.matchers().equals(wanted.matchers())) {
      return false;
    }
    return switch (known.state(now)) {
      case ACTIVE ->
          known.startsAt().getEpochSecond() == startsAt.getEpochSecond()
              && !wanted.endsAt().isBefore(now);
      case PENDING -> !startsAt.isBefore(now);
      case EXPIRED -> false;
    };
  }
}
