package tocsin.notify.plan;

/// The planner's decision for one group and integration.
public sealed interface Plan {
  /// The alerts that the decision is about.
  Selection selection();

  /// Send the selected alerts.
  record Send(Selection selection, SendReason reason) implements Plan {}

  /// Send nothing.
  record Skip(Selection selection, SkipReason reason) implements Plan {}
}
