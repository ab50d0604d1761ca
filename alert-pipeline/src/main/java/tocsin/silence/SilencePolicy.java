package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.duration.DurationText;
import tocsin.labels.Matcher;

/// The operator's restrictions on the silences that users save.
///
/// @param commentPattern must match the whole comment
/// @param rejectMatchAll whether a silence needs a matcher that selects particular values

public record SilencePolicy(
    Optional<Duration> maxDuration, Optional<Matcher> commentPattern, boolean rejectMatchAll) {
  /// No restrictions.
  public static final SilencePolicy NONE =
      new SilencePolicy(Optional.empty(), Optional.empty(), false);

  /// Unrelated values. Only a wildcard or a negation matches both.
  private static final List<String> ARBITRARY_VALUES = List.of("QzxJvkWq", "Xjwqz");

  /// Bounds the time that a huge comment can take on the loop.
  private static final long MAX_STEPS = 1L << 25;

  /// Why a silence is rejected, if it is.
  public Optional<String> violation(List<Matcher> matchers, String comment, Duration length) {
    var reasons = new ArrayList<String>();
    maxDuration
        .filter(max -> length.toSeconds() > max.toSeconds())
        .ifPresent(max ->
            reasons.add(
                "it lasts %s, and the maximum is %s"
                    .formatted(DurationText.format(roundedUp(length)), DurationText.format(max))));
    commentPattern.flatMap(pattern -> commentProblem(pattern, comment)).ifPresent(reasons::add);
    if (rejectMatchAll && matchers.stream().noneMatch(SilencePolicy::isSelective)) {
      reasons.add("it could match every alert, so add a matcher for specific values");
    }
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of("rejected by the silence policy: " + String.join("; ", reasons));
  }

  /// Checks a request. An update that mutes nothing more is checked only for a changed comment, so
  /// that a silence that was imported or predates the policy can be shortened.
  ///
  /// @param updated the silence that the request updates in place
  Optional<String> violation(SilenceRequest request, Optional<Silence> updated, Instant now) {
    Instant start = request.startsAt().filter(now::isBefore).orElse(now);
    Duration length = Duration.between(start, request.endsAt());
    Optional<Silence> covering =
        updated.filter(old ->
            start.getEpochSecond() >= old.startsAt().getEpochSecond()
                && !request.endsAt().isAfter(old.endsAt()));
    SilencePolicy applicable =
        covering
            .map(old ->
                new SilencePolicy(
                    Optional.empty(),
                    old.comment().equals(request.comment()) ? Optional.empty() : commentPattern,
                    false))
            .orElse(this);
    return applicable.violation(request.matchers(), request.comment(), length);
  }

  private static Optional<String> commentProblem(Matcher pattern, String comment) {
    if (pattern.maxSteps(comment) > MAX_STEPS) {
      return Optional.of("the comment is too long to check");
    }
    return pattern.matches(comment)
        ? Optional.empty()
        : Optional.of("the comment must match " + pattern.value());
  }

  /// A silence that starts now is a moment shorter than the user asked for.
  private static Duration roundedUp(Duration length) {
    return Duration.ofMinutes(Math.ceilDiv(length.toSeconds(), 60));
  }

  private static boolean isSelective(Matcher matcher) {
    return !matcher.matches("") && !ARBITRARY_VALUES.stream().allMatch(matcher::matches);
  }
}
