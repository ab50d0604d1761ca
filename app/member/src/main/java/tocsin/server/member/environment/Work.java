package tocsin.server.member.environment;

/// What an executor runs, which decides its threads and how it stops.
public enum Work {
  /// Requests to receivers. They are interrupted at shutdown, once they have had time to drain.
  NOTIFICATIONS,
  /// Short reads and writes, which finish before shutdown goes on.
  IO,
  /// Rule evaluations, which compute for long and finish before shutdown goes on.
  EVALUATIONS,
  /// Changes of configuration, which compute for long and are interrupted at shutdown. Those that
  /// come later are dropped.
  CONFIGURATION
}
