package tocsin.server.http;

import java.io.IOException;
import java.time.Instant;

/// The sessions whose users have logged out. Thread-safe, and its methods may block.
public interface EndedSessions {
  /// Whether a session has been ended, on any member.
  boolean contains(String session) throws InterruptedException;

  /// Ends a session, and waits until the live members know.
  ///
  /// @param expiry when its cookie expires anyway
  /// @throws IOException if that could not be stored; the message is fit for the user
  void add(String session, Instant expiry) throws IOException, InterruptedException;
}
