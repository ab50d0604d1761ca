package tocsin.outbox;

import java.time.Duration;

/// A queue's permission for one request. Exactly one of its methods must be called, once.
public interface Permit {
  /// No request was made.
  void returnUnused();

  /// The target accepted the request.
  void succeeded();

  /// The target rejected the request, which shows that it is up.
  void rejected();

  /// The request failed and will be retried.
  ///
  /// @param pause how long the destination asked to be left alone
  void failed(Duration pause);

  /// The target is rate limited, and has not said for how long.
  void overRate();

  /// One target of a templated destination has asked for a pause, which does not count as a
  /// failure.
  void throttled();
}
