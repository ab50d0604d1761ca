package tocsin.problem;

import java.time.Instant;
import java.util.Optional;

/// A problem as a member lists it, with the state that its alert really has.
///
/// @param since when this member first saw it, or the start of its alert if that is earlier
/// @param absence what a person can retire to end it
public record ListedProblem(
    Problem problem, Instant since, Optional<String> team, Optional<Absence> absence) {}
