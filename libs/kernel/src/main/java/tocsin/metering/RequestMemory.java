package tocsin.metering;

import java.util.function.LongConsumer;

/// The memory that one request, replay or reload needs to parse and compile its input.
///
/// A short text can need far more memory than its length suggests: a YAML alias or a counted
/// repetition multiplies it. So each parser calls [#charge] as it allocates. The charge goes to the
/// instance that runs the current thread's work, and is ignored if there is none. If it does not
/// fit, a `RejectedExecutionException` ends the parse. Confined to one thread.
public final class RequestMemory {
  /// Ordinary silences and queries stay below this, and so work when the budget is exhausted.
  private static final long FREE_BYTES = 128 << 10;

  private static final ScopedValue<RequestMemory> CURRENT = ScopedValue.newInstance();

  private final LongConsumer reserve;
  private long used;
  private long reserved = FREE_BYTES;
  private boolean suspended;

  /// A part of the work that is charged differently.
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  /// Creates an empty account.
  ///
  /// @param reserve reserves more bytes, or throws `RejectedExecutionException`
  public RequestMemory(LongConsumer reserve) {
    this.reserve = reserve;
  }

  /// Runs work whose charges go to this account.
  public <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> work) throws X {
    return ScopedValue.where(CURRENT, this).call(work);
  }

  /// Whether the current thread's work is being charged.
  public static boolean isCharging() {
    return CURRENT.isBound() && !CURRENT.get().suspended;
  }

  /// Whether [#uncharged] is in effect for this account.
  public boolean isSuspended() {
    return suspended;
  }

  /// Charges bytes to the current thread's work.
  ///
  /// @throws java.util.concurrent.RejectedExecutionException if they do not fit
  public static void charge(long bytes) {
    if (isCharging()) {
      CURRENT.get().add(bytes);
    }
  }

  private void add(long bytes) {
    if (used + bytes > reserved) {
      reserve.accept(used + bytes - reserved);
      reserved = used + bytes;
    }
    used += bytes;
  }

  /// The bytes that the current thread's work holds.
  public static long charged() {
    return CURRENT.isBound() ? CURRENT.get().used : 0;
  }

  /// For results that are discarded: what is charged until the scope closes can be used again.
  public static Scope temporary() {
    if (!CURRENT.isBound()) {
      return () -> {};
    }
    RequestMemory memory = CURRENT.get();
    long before = memory.used;
    return () -> memory.used = before;
  }

  /// For work that has a limit of its own: nothing is charged until the scope closes.
  public static Scope uncharged() {
    if (!CURRENT.isBound()) {
      return () -> {};
    }
    RequestMemory memory = CURRENT.get();
    boolean before = memory.suspended;
    memory.suspended = true;
    return () -> memory.suspended = before;
  }
}
