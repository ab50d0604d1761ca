package tocsin.server.forms;

import java.time.Instant;

/// What became of a form that was sent.
///
/// @param request identifies the request that acts for all copies
/// @param location where its response led; empty unless it is done
/// @param notice what the user was told; empty unless it is done
public record Submission(String request, Instant at, State state, String location, String notice) {
  /// The names are stored.
  public enum State {
    RUNNING,
    DONE,
    /// It changed nothing, so a copy may try again.
    REFUSED
  }

  Submission with(State other, String otherLocation, String otherNotice) {
    return new Submission(request, at, other, otherLocation, otherNotice);
  }
}
