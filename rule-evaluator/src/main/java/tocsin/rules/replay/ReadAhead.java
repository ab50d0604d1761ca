package tocsin.rules.replay;

import java.util.List;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Saves a request for each evaluation of a rule: a selector that moves forward fetches many steps
/// at once, and fewer after a response that failed or did not fit. Confined to one thread.
final class ReadAhead implements SeriesSource {
  private static final int MAX_STEPS = 240;

  private final SeriesSource remote;
  private final long endMillis;
  private final MemoryPool pool;

  /// @param endMillis nothing later is fetched ahead
  ReadAhead(SeriesSource remote, long endMillis, MemoryPool pool) {
    this.remote = remote;
    this.endMillis = endMillis;
    this.pool = pool;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new Buffered(remote.prepare(matchers));
  }

  private final class Buffered implements Selector {
    private final Selector selector;
    private final MemoryLease memory = pool.lease();
    private int steps = MAX_STEPS;
    private long previousTo = Long.MAX_VALUE;
    private Selection held = Selection.EMPTY;
    private long heldFrom = Long.MAX_VALUE;
    private long heldTo;

    private Buffered(Selector selector) {
      this.selector = selector;
    }

    @Override
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      long step = toInclusive > previousTo ? toInclusive - previousTo : 0;
      previousTo = toInclusive;
      if (fromExclusive >= heldFrom && toInclusive <= heldTo) {
        return held;
      }
      release();
      long until = Math.min(endMillis, toInclusive + steps * step);
      if (until > toInclusive) {
        try {
          held = selector.select(fromExclusive, until, charging(cancellationCheck));
          heldFrom = fromExclusive;
          heldTo = until;
          return held;
        } catch (SourceException | MemoryLimitException _) {
          // The exact range may be within the limits. If not, it reports the error.
          release();
          steps /= 4;
        }
      }
      return selector.select(fromExclusive, toInclusive, cancellationCheck);
    }

    /// The samples outlive the evaluation, so they do not count against its memory.
    private CancellationCheck charging(CancellationCheck evaluation) {
      return new CancellationCheck() {
        @Override
        public void spend(long work) {
          evaluation.spend(work);
        }

        @Override
        public void reserve(long bytes) {
          memory.grow(bytes);
        }
      };
    }

    private void release() {
      held = Selection.EMPTY;
      heldFrom = Long.MAX_VALUE;
      memory.close();
    }

    @Override
    public void close() {
      release();
      selector.close();
    }
  }
}
