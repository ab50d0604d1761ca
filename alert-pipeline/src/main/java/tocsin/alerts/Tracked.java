package tocsin.alerts;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;

/// This member's mutable entry for one alert. Holders see each refresh without a callback. It
/// extends [AlertVersions] to save an object for each alert. Confined to the pipeline's loop.
public final class Tracked extends AlertVersions {
  private Alert alert;
  private long labelSummary;
  private @Nullable CompletableFuture<Void> pendingWrite;
  private boolean lastWriteFailed;

  /// The bytes that [AlertLimits] has reserved for it.
  int reservedBytes;

  /// The name that these bytes count against.
  String owner;

  private boolean ungrouped;
  private boolean hasDeferredExpiry;

  /// Creates an entry with its first version.
  public Tracked(Alert first) {
    this.alert = first;
    this.owner = first.name();
    this.labelSummary = LabelSummary.of(first.labels());
  }

  /// The current version.
  public Alert alert() {
    return alert;
  }

  /// The bits of the alert's fingerprint.
  public long bits() {
    return alert.labels().fingerprintBits();
  }

  long labelSummary() {
    return labelSummary;
  }

  void alert(Alert value) {
    // The labels change only if two alerts have the same fingerprint.
    if (!value.labels().equals(alert.labels())) {
      labelSummary = LabelSummary.of(value.labels());
    }
    alert = value;
  }

  /// Sets whether the group limit kept the alert out of a group. Each refresh then tries again.
  public void homeless(boolean value) {
    ungrouped = value;
  }

  boolean isUngrouped() {
    return ungrouped;
  }

  /// Sets whether [DeferredExpiryWriter] has scheduled it.
  void hasDeferredExpiry(boolean value) {
    hasDeferredExpiry = value;
  }

  boolean hasDeferredExpiry() {
    return hasDeferredExpiry;
  }

  /// Records that a write of the current version has started.
  void written(CompletableFuture<Void> write) {
    pendingWrite = write;
    lastWriteFailed = false;
  }

  /// Records the result of a write, unless a later one has started.
  @SuppressWarnings("ReferenceEquality") // futures are compared by identity
  void writeCompleted(CompletableFuture<Void> write, boolean failed) {
    if (pendingWrite == write) {
      pendingWrite = null;
      lastWriteFailed = failed;
    }
  }

  /// The write in progress, if any.
  @Nullable CompletableFuture<Void> pendingWrite() {
    return pendingWrite;
  }

  /// Whether the last write failed and must be repeated.
  boolean lastWriteFailed() {
    return lastWriteFailed;
  }
}
