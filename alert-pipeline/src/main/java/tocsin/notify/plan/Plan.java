package tocsin.notify.plan;

/// The planner's decision for one group and integration.
public sealed interface Plan {
  /// The alerts that the decision is about.
  Selection selection();

  /// How much of a notification one request has; see [Splitter].
  enum Extent {
    WHOLE,
    /// The whole, after its digest was refused.
    OUTSIDE_DIGEST,
    /// All alerts in their real state, so that none that has ended is firing.
    AS_RESOLVED,
    /// All but the alerts that ended undelivered.
    CURRENT,
    /// Some of the due alerts.
    PART
  }

  /// Send the selected alerts.
  ///
  /// @param outstanding what the outbox holds until everything is delivered
  record Send(Selection selection, SendReason reason, Extent extent, Selection outstanding)
      implements Plan {
    /// A whole notification.
    public Send(Selection selection, SendReason reason) {
      this(selection, reason, Extent.WHOLE, selection);
    }

    /// Whether this request stands in for one that has failed.
    public boolean isSubstitute() {
      return extent != Extent.WHOLE;
    }

    /// Whether this is a substitute that is worth trying at once, after `failed` has failed.
    public boolean standsInFor(Send failed) {
      return isSubstitute()
          && (extent != failed.extent
              || !selection.firing().equals(failed.selection.firing())
              || !selection.resolved().equals(failed.selection.resolved()));
    }

    Send as(Extent other) {
      return new Send(selection, reason, other, outstanding);
    }

    /// A copy with other contents for the outbox.
    public Send leaving(Selection other) {
      return new Send(selection, reason, extent, other);
    }
  }

  /// Send nothing.
  record Skip(Selection selection, SkipReason reason) implements Plan {}
}
