package tocsin.promql.source;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.value.SampleBuffer;

/// Where samples come from. Implementations may be called from many threads and may block.
public interface SeriesSource {
  /// Prepares a selection that can be read again and again, which is what rules do. Costs nothing
  /// while it is not read; the caller closes it.
  Selector prepare(List<Matcher> matchers);

  /// The names of all labels of series that may have samples in `(fromExclusive, toInclusive]`,
  /// from a source that knows them without a look at each series.
  ///
  /// @throws SourceException when the storage fails
  default Optional<Set<String>> names(long fromExclusive, long toInclusive) throws SourceException {
    return Optional.empty();
  }

  /// Like [#names], for the values of a label.
  ///
  /// @throws SourceException if the storage fails
  default Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
      throws SourceException {
    return Optional.empty();
  }

  /// Sets the one listener for pushed samples. A source that cannot see them arrive, such as a
  /// remote storage, never calls it.
  default void watch(ArrivalListener listener) {}

  /// The oldest timestamp of the senders' samples that arrived before a listener was set, or
  /// [Long#MAX_VALUE] if there were none.
  default long oldestUnwatched() {
    return Long.MAX_VALUE;
  }

  /// Names the current state of all samples, for [#oldestChange]. It is empty if the source cannot
  /// see them change, and rules then read their whole windows in each evaluation.
  default OptionalLong revision() {
    return OptionalLong.empty();
  }

  /// A timestamp before which no sample was added, replaced or removed since a revision;
  /// [Long#MAX_VALUE] if none was.
  ///
  /// @param fromExclusive samples up to this time do not matter to the caller
  default long oldestChange(long revision, long fromExclusive) {
    return Long.MIN_VALUE;
  }

  /// A reusable selector.
  interface Selector extends AutoCloseable {
    /// Returns the distinct matching series that may have samples in `(fromExclusive,
    /// toInclusive]`, in Unix milliseconds, sorted by labels. The range is only a hint.
    ///
    /// **The same `Selection` instance** is returned until a matching series is added or dropped,
    /// so callers may cache by identity.
    ///
    /// @param cancellationCheck may cancel the call by throwing, which does not affect later calls
    /// @throws SourceException if the storage fails; a failure is never an empty result
    Selection select(long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException;

    /// Selects without cancellation.
    default Selection select(long fromExclusive, long toInclusive) throws SourceException {
      return select(fromExclusive, toInclusive, CancellationCheck.ENDLESS);
    }

    /// Whether samples have moved since the last selection was made, so that reading its series may
    /// have missed some. A new selection finds them.
    default boolean isOutdated() {
      return false;
    }

    @Override
    void close();
  }

  /// Series sorted by labels.
  ///
  /// @param warnings for the user, such as partial responses
  record Selection(List<Series> series, List<String> warnings) {
    /// No series.
    public static final Selection EMPTY = new Selection(List.of(), List.of());
  }

  /// One series. An object stands for the same series in every selection that has it, but a new
  /// selection may have a new object for a series.
  interface Series {
    /// The labels, metric name included. They never change. A source that hides or adds a label
    /// derives them at each call.
    Labels labels();

    /// The labels under which it is stored, also if a source hides or adds one.
    default Labels storedLabels() {
      return labels();
    }

    /// Whether it may have samples in `(fromExclusive, toInclusive]`, without reading them. Used by
    /// metadata queries.
    default boolean mayHold(long fromExclusive, long toInclusive) {
      return true;
    }

    /// Appends the samples in `(fromExclusive, toInclusive]` to a buffer, stale markers included.
    void read(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException;

    /// Like [#read], for callers such as rules that will soon read a slightly later range. The
    /// storage may cache the samples.
    default void readAgain(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      read(fromExclusive, toInclusive, into);
    }

    /// Appends the last sample in `(fromExclusive, toInclusive]`, if any, which may be a stale
    /// marker. Used by instant selectors.
    default void last(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      var all = new SampleBuffer();
      read(fromExclusive, toInclusive, all);
      int end = all.size() - 1;
      if (end >= 0) {
        var histogram = all.histogram(end);
        if (histogram == null) {
          into.add(all.timestamp(end), all.value(end));
        } else {
          into.add(all.timestamp(end), histogram);
        }
        if (all.startTimestamp(end) != 0) {
          into.startedAt(all.startTimestamp(end));
        }
      }
    }
  }
}
