package tocsin.notify.plan;

/// Why a notification is sent.
public enum SendReason {
  FIRST("first notification"),
  NEW_ALERTS("new alerts added"),
  SOME_RESOLVED("some alerts resolved"),
  ALL_RESOLVED("all alerts resolved"),
  REPEAT("repeat interval elapsed");

  private final String text;

  SendReason(String text) {
    this.text = text;
  }

  /// Alertmanager's wording, which templates and webhooks see.
  public String text() {
    return text;
  }
}
