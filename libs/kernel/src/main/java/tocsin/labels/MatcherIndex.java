package tocsin.labels;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the silences, routes or inhibition rules whose matchers a label set may satisfy.
///
/// An item is stored under one thing that it requires of one label: a value, or a text within the
/// value. Among these it takes the one that the fewest other items have. An item that requires
/// neither is always a candidate. Keys are hashes, and a collision only adds a candidate. Threads
/// may share an index that no longer changes.
///
/// @param <T> an item
public final class MatcherIndex<T> {
  /// A longer text is indexed by its start. Each length is one bit of a `long`.
  private static final int MAX_TEXT = 63;

  /// Bounds the memory of one item.
  private static final int MAX_KEYS = 4_096;

  private static final Comparator<Entry<?>> IN_ORDER =
      Comparator.comparingLong(entry -> entry.sequence);

  private final Map<String, Buckets<T>> byLabel = new HashMap<>();
  private final List<Entry<T>> unindexed = new ArrayList<>();
  private long lastSequence;

  /// An item's place in the index.
  ///
  /// @param <T> the item
  public static final class Entry<T> {
    private final T item;
    private final long sequence;
    private final @Nullable Keys keys;

    private Entry(T item, long sequence, @Nullable Keys keys) {
      this.item = item;
      this.sequence = sequence;
      this.keys = keys;
    }

    public T item() {
      return item;
    }
  }

  /// Values or texts, of which a label must have one.
  private static final class Keys {
    private final String label;
    private final long[] hashes;
    private long textLengths;

    Keys(String label, Collection<String> texts, boolean whole) {
      this.label = label;
      this.hashes =
          texts.stream()
              .mapToLong(text -> whole ? text.hashCode() : hash(text))
              .distinct()
              .toArray();
      if (!whole) {
        texts.forEach(text -> textLengths |= 1L << Math.min(text.length(), MAX_TEXT));
      }
    }
  }

  /// The entries of one label. Each list is in order of addition.
  private static final class Buckets<T> {
    private final FingerprintMap<List<Entry<T>>> byHash = new FingerprintMap<>();
    private long textLengths;
  }

  /// An index of these items.
  public static <T> MatcherIndex<T> of(List<T> items, Function<T, List<Matcher>> matchers) {
    var index = new MatcherIndex<T>();
    items.forEach(item -> index.add(item, matchers.apply(item)));
    return index;
  }

  /// Adds an item that needs all of these matchers to match.
  public Entry<T> add(T item, List<Matcher> matchers) {
    Keys keys = choices(matchers).stream().min(Comparator.comparingInt(this::load)).orElse(null);
    var entry = new Entry<>(item, ++lastSequence, keys);
    if (keys == null) {
      unindexed.add(entry);
      return entry;
    }
    Buckets<T> buckets = byLabel.computeIfAbsent(keys.label, _ -> new Buckets<>());
    buckets.textLengths |= keys.textLengths;
    for (long hash : keys.hashes) {
      List<Entry<T>> bucket = buckets.byHash.get(hash);
      if (bucket == null) {
        bucket = new ArrayList<>(1);
        buckets.byHash.put(hash, bucket);
      }
      bucket.add(entry);
    }
    return entry;
  }

  /// The more selective come first: values, and then long texts.
  private static List<Keys> choices(List<Matcher> matchers) {
    var choices = new ArrayList<Keys>();
    for (Matcher matcher : matchers) {
      Set<String> values = matcher.onlyValues();
      if (values.isEmpty() && matcher.type() == MatchType.MATCHES) {
        RequiredText.of(matcher.value()).stream()
            .filter(texts -> texts.size() <= MAX_KEYS)
            .limit(MAX_KEYS)
            .forEach(texts -> choices.add(new Keys(matcher.name(), texts, false)));
      } else if (!values.isEmpty() && values.size() <= MAX_KEYS && !values.contains("")) {
        choices.add(new Keys(matcher.name(), values, true));
      }
    }
    choices.sort(Comparator.comparingInt(keys -> -Long.numberOfTrailingZeros(keys.textLengths)));
    return choices;
  }

  private int load(Keys keys) {
    Buckets<T> buckets = byLabel.get(keys.label);
    int most = 0;
    for (long hash : keys.hashes) {
      List<Entry<T>> bucket = buckets == null ? null : buckets.byHash.get(hash);
      most = Math.max(most, bucket == null ? 0 : bucket.size());
    }
    return most;
  }

  /// Removes an entry that this index has.
  public void remove(Entry<T> entry) {
    Keys keys = entry.keys;
    if (keys == null) {
      unindexed.remove(Collections.binarySearch(unindexed, entry, IN_ORDER));
      return;
    }
    Buckets<T> buckets = Objects.requireNonNull(byLabel.get(keys.label));
    for (long hash : keys.hashes) {
      List<Entry<T>> bucket = Objects.requireNonNull(buckets.byHash.get(hash));
      bucket.remove(Collections.binarySearch(bucket, entry, IN_ORDER));
      if (bucket.isEmpty()) {
        buckets.byHash.remove(hash);
      }
    }
    if (buckets.byHash.size() == 0) {
      byLabel.remove(keys.label);
    }
  }

  /// The number of additions so far.
  public long sequence() {
    return lastSequence;
  }

  /// A superset of the items that match, in order of addition.
  public List<T> candidates(Labels labels) {
    return candidatesSince(0, labels);
  }

  /// The [#candidates] that were added after [#sequence] had this value.
  public List<T> candidatesSince(long sequence, Labels labels) {
    var found = new ArrayList<Entry<T>>();
    collect(unindexed, sequence, found);
    for (int i = 0; i < labels.size(); i++) {
      Buckets<T> buckets = byLabel.get(labels.name(i));
      if (buckets != null) {
        collect(buckets.byHash.get(labels.value(i).hashCode()), sequence, found);
        if (buckets.textLengths != 0) {
          within(labels.value(i), buckets).forEach(each -> collect(each, sequence, found));
        }
      }
    }
    found.sort(IN_ORDER);
    var items = new ArrayList<T>(found.size());
    for (int i = 0; i < found.size(); i++) {
      if (i == 0 || found.get(i).sequence != found.get(i - 1).sequence) {
        items.add(found.get(i).item);
      }
    }
    return items;
  }

  /// The buckets of the texts that a value contains.
  private Collection<List<Entry<T>>> within(String value, Buckets<T> buckets) {
    var found = new HashMap<Long, List<Entry<T>>>();
    for (int start = 0; start < value.length(); start++) {
      long hash = 0;
      long lengths = buckets.textLengths >>> 1;
      for (int i = start; i < value.length() && lengths != 0; i++, lengths >>>= 1) {
        hash = extend(hash, value.charAt(i));
        List<Entry<T>> bucket = (lengths & 1) == 0 ? null : buckets.byHash.get(hash);
        if (bucket != null) {
          found.put(hash, bucket);
        }
      }
    }
    return found.values();
  }

  private void collect(@Nullable List<Entry<T>> bucket, long sequence, List<Entry<T>> into) {
    if (bucket != null) {
      for (int i = bucket.size() - 1; i >= 0 && bucket.get(i).sequence > sequence; i--) {
        into.add(bucket.get(i));
      }
    }
  }

  private static long hash(String text) {
    long hash = 0;
    for (int i = 0; i < Math.min(text.length(), MAX_TEXT); i++) {
      hash = extend(hash, text.charAt(i));
    }
    return hash;
  }

  /// Ignores case. Bit 5 is the case of an ASCII letter.
  private static long extend(long hash, char next) {
    int folded = next < 0x80 ? next : Character.toLowerCase(Character.toUpperCase(next));
    return (hash + (folded | 0x20)) * 0x100000001B3L;
  }
}
