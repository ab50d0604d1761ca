package tocsin.storage.ingest;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.head.LabelHash;
import tocsin.storage.head.LabelKey;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.head.SeriesLimits;

/// Labels as byte ranges of a request, reused for each series. They are decoded only for a new
/// series, so the common case allocates nothing.
final class RawLabels implements LabelKey, ReplicaFilter.SeriesLabels {
  private static final byte[] NAME = Labels.METRIC_NAME.getBytes(StandardCharsets.UTF_8);

  /// A character takes at most three bytes, so more bytes exceed the character limit.
  private static final int MAX_BYTES = 3 * SeriesLimits.MAX_CHARACTERS;

  /// The length at which error messages truncate text.
  private static final int SHOWN = 256;

  /// The request, then the scope's label, then the values that [#set] has added.
  private byte[] bytes;

  private int used;

  /// Where each of those values begins.
  private final Map<String, Integer> added = new HashMap<>();

  private int[] spans = new int[4 * 32];

  /// The string that last matched at each position, and its span. Consecutive series share most
  /// strings, and two byte ranges compare much faster than a string and bytes.
  private final @Nullable String[] matched = new String[64];

  private final int[] matchedSpans = new int[2 * matched.length];
  private int count;
  private long size;
  private long hash;
  private boolean duplicates;

  /// The sender's scope; null if it has none.
  private final @Nullable Scope scope;

  /// Where the scope's label and first value follow the request in `bytes`.
  private final int scopeNameAt;

  private final int scopeValueAt;
  private final int scopeEnd;

  /// With a scope, the request is copied, so that the scope's label is a byte range like the
  /// others.
  RawLabels(byte[] request, Optional<Scope> sender) {
    scope = sender.orElse(null);
    scopeNameAt = request.length;
    if (scope == null) {
      scopeValueAt = scopeNameAt;
      bytes = request;
    } else {
      // The name is ASCII.
      scopeValueAt = scopeNameAt + scope.label().length();
      byte[] label = (scope.label() + scope.values().getFirst()).getBytes(StandardCharsets.UTF_8);
      bytes = Arrays.copyOf(request, request.length + label.length);
      System.arraycopy(label, 0, bytes, scopeNameAt, label.length);
    }
    scopeEnd = bytes.length;
    used = bytes.length;
  }

  void clear() {
    count = 0;
    size = 0;
    duplicates = false;
  }

  /// Adds a label unless its value is empty. Labels past the count limit are ignored, because
  /// sorting is quadratic. Those past the size limit are truncated, because a small request can
  /// reference one large symbol many times.
  void add(int name, int nameLength, int value, int valueLength) {
    if (valueLength == 0 || count > SeriesLimits.MAX_LABELS) {
      return;
    }
    size += (long) nameLength + valueLength;
    if (isTooLarge()) {
      insert(name, Math.min(nameLength, SHOWN), value, Math.min(valueLength, SHOWN));
    } else {
      insert(name, nameLength, value, valueLength);
    }
  }

  private boolean isTooLarge() {
    return size > MAX_BYTES;
  }

  private void insert(int name, int nameLength, int value, int valueLength) {
    if (4 * (count + 1) > spans.length) {
      spans = Arrays.copyOf(spans, 2 * spans.length);
    }
    int at = count++;
    while (at > 0 && compareName(at - 1, name, nameLength) > 0) {
      System.arraycopy(spans, 4 * (at - 1), spans, 4 * at, 4);
      at--;
    }
    duplicates |= at > 0 && compareName(at - 1, name, nameLength) == 0;
    spans[4 * at] = name;
    spans[4 * at + 1] = nameLength;
    spans[4 * at + 2] = value;
    spans[4 * at + 3] = valueLength;
  }

  private int compareName(int index, int name, int length) {
    int from = spans[4 * index];
    return Arrays.compareUnsigned(
        bytes, from, from + spans[4 * index + 1], bytes, name, name + length);
  }

  /// Adds the scope's label if it is missing, and computes the hash. Follows the last label.
  void seal() {
    if (scope != null && scope.values().size() == 1 && value(scope.label()).isEmpty()) {
      add(scopeNameAt, scopeValueAt - scopeNameAt, scopeValueAt, scopeEnd - scopeValueAt);
    }
    long all = LabelHash.SEED;
    for (int i = 0; i < 4 * count; i += 2) {
      all = LabelHash.add(all, bytes, spans[i], spans[i + 1]);
    }
    hash = all;
  }

  /// Returns Prometheus's error message if the labels cannot identify a series, otherwise null.
  @Nullable String problem() {
    if (duplicates) {
      return "invalid labels for series, labels " + this + ", duplicated label";
    }
    if (indexOfMetricName() < 0) {
      return "invalid metric name or labels, got " + this;
    }
    return scope == null ? null : problemWith(scope);
  }

  private @Nullable String problemWith(Scope sender) {
    if (sender.values().contains(value(sender.label()))) {
      return null;
    }
    try {
      var _ = sender.admit(decoded());
      return "too many labels for series " + this;
    } catch (IllegalArgumentException e) {
      return e.getMessage() + " for series " + this;
    }
  }

  /// Requires labels without a [#problem].
  String metricName() {
    int at = 4 * indexOfMetricName();
    return new String(bytes, spans[at + 2], spans[at + 3], StandardCharsets.UTF_8);
  }

  @Override
  public String value(String name) {
    int at = 4 * indexOf(name.getBytes(StandardCharsets.UTF_8));
    return at < 0 ? "" : new String(bytes, spans[at + 2], spans[at + 3], StandardCharsets.UTF_8);
  }

  @Override
  public void remove(String name) {
    int at = 4 * indexOf(name.getBytes(StandardCharsets.UTF_8));
    count--;
    System.arraycopy(spans, at + 4, spans, at, 4 * count - at);
    seal();
  }

  @Override
  public void set(String name, String value) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    int at = 4 * indexOf(name.getBytes(StandardCharsets.UTF_8));
    spans[at + 2] = added.computeIfAbsent(value, _ -> append(utf8));
    spans[at + 3] = utf8.length;
    seal();
  }

  private int append(byte[] text) {
    if (used + text.length > bytes.length) {
      bytes = Arrays.copyOf(bytes, used + text.length + used / 8);
    }
    System.arraycopy(text, 0, bytes, used, text.length);
    used += text.length;
    return used - text.length;
  }

  @Override
  public boolean isUp() {
    int at = 4 * indexOfMetricName();
    return at >= 0 && same("up", spans[at + 2], spans[at + 3]);
  }

  private int indexOfMetricName() {
    return indexOf(NAME);
  }

  private int indexOf(byte[] name) {
    for (int i = 0; i < count; i++) {
      if (spans[4 * i + 1] == name.length && compareTo(name, i) == 0) {
        return i;
      }
    }
    return -1;
  }

  private int compareTo(byte[] name, int index) {
    int from = spans[4 * index];
    return Arrays.compare(name, 0, name.length, bytes, from, from + spans[4 * index + 1]);
  }

  @Override
  public long hash() {
    return hash;
  }

  @Override
  public boolean is(Labels labels) {
    if (labels.size() != count || isTooLarge()) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (!matches(labels.value(i), 2 * i + 1) || !matches(labels.name(i), 2 * i)) {
        return false;
      }
    }
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // The head interns its strings.
  private boolean matches(String text, int position) {
    int from = spans[2 * position];
    int to = from + spans[2 * position + 1];
    int slot = position % matched.length;
    if (matched[slot] == text) {
      return Arrays.equals(
          bytes, from, to, bytes, matchedSpans[2 * slot], matchedSpans[2 * slot + 1]);
    }
    if (!same(text, from, to - from)) {
      return false;
    }
    matched[slot] = text;
    matchedSpans[2 * slot] = from;
    matchedSpans[2 * slot + 1] = to;
    return true;
  }

  private boolean same(String text, int from, int length) {
    if (text.length() != length) {
      return text.length() < length && sameUtf8(text, from, length);
    }
    for (int i = 0; i < length; i++) {
      if (text.charAt(i) != bytes[from + i]) {
        return bytes[from + i] < 0 && sameUtf8(text, from, length);
      }
    }
    return true;
  }

  private boolean sameUtf8(String text, int from, int length) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    return Arrays.equals(utf8, 0, utf8.length, bytes, from, from + length);
  }

  @Override
  public Labels toLabels() throws RefusedSeriesException {
    if (isTooLarge()) {
      throw SeriesLimits.tooLarge(toString());
    }
    String[] pairs = new String[2 * count];
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = text(spans[2 * i], spans[2 * i + 1]);
    }
    return Labels.ofSorted(pairs);
  }

  private String text(int from, int length) throws RefusedSeriesException {
    String text = new String(bytes, from, length, StandardCharsets.UTF_8);
    // Invalid UTF-8 decodes to this character, but valid text may contain it too.
    if (text.indexOf('\uFFFD') >= 0 && !sameUtf8(text, from, length)) {
      throw new RefusedSeriesException("invalid UTF-8 in labels");
    }
    return text;
  }

  /// The labels for a report, even if they are invalid. Long text is truncated.
  @Override
  public Labels decoded() {
    var pairs = new String[2 * count];
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = lenient(spans[2 * i], spans[2 * i + 1]);
    }
    return Labels.of(pairs);
  }

  /// Formats the labels for error messages, even if they are invalid.
  @Override
  public String toString() {
    var text = new StringBuilder("{");
    for (int i = 0; i < Math.min(count, 32); i++) {
      text.append(i == 0 ? "" : ", ")
          .append(lenient(spans[4 * i], spans[4 * i + 1]))
          .append("=\"")
          .append(lenient(spans[4 * i + 2], spans[4 * i + 3]))
          .append('"');
    }
    return text.append('}').toString();
  }

  private String lenient(int from, int length) {
    return new String(bytes, from, Math.min(length, SHOWN), StandardCharsets.UTF_8);
  }
}
