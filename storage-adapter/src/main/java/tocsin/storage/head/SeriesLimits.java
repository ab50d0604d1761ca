package tocsin.storage.head;

import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Limits on series. They protect the heap, which notifications need too.
///
/// @param series the number of head series; each takes about 1 KiB with two hours of samples
/// @param labels the number of labels of a series
/// @param nameLength the characters of a label name
/// @param valueLength the characters of a label value
public record SeriesLimits(int series, int labels, int nameLength, int valueLength) {
  /// The number of labels beyond which a series is not parsed further. It leaves room for the
  /// labels of a rule, whose stored state may have 1,000.
  public static final int MAX_LABELS = 900;

  /// The limit on the total characters of a series' labels.
  public static final int MAX_CHARACTERS = 64 * 1024;

  /// The length at which error messages truncate text.
  private static final int SHOWN = 256;

  /// Ten million series, of 900 labels with names up to 1024 and values up to 16384 characters.
  public static final SeriesLimits DEFAULT =
      new SeriesLimits(10_000_000, MAX_LABELS, 1024, 16 * 1024);

  /// Checks `labels` against the parser's limit.
  public SeriesLimits {
    if (labels > MAX_LABELS) {
      throw new IllegalArgumentException(
          labels + " labels per series exceed the maximum of " + MAX_LABELS);
    }
  }

  /// Checks a new series.
  ///
  /// @param existing the current number of series
  void check(Labels of, int existing) throws RefusedSeriesException {
    if (of.isEmpty()) {
      throw new RefusedSeriesException("series has no labels");
    }
    if (of.size() > labels) {
      throw refused(of, of.size() + " labels, at most " + labels);
    }
    int characters = 0;
    for (int i = 0; i < of.size(); i++) {
      String name = of.name(i);
      if (!LabelNames.isUtf8(name)) {
        throw new RefusedSeriesException("invalid metric name or labels, got " + shortened(of));
      }
      if (name.length() > nameLength || of.value(i).length() > valueLength) {
        String longer = " is longer than " + nameLength + " or its value than ";
        throw refused(of, "label " + shortened(name) + longer + valueLength);
      }
      characters += name.length() + of.value(i).length();
    }
    if (characters > MAX_CHARACTERS) {
      throw tooLarge(shortened(of));
    }
    if (existing >= series) {
      throw refused(of, "the limit of " + series + " series is reached");
    }
  }

  /// Creates the exception for labels that are too large in total.
  ///
  /// @param series the labels as text
  public static RefusedSeriesException tooLarge(String series) {
    return new RefusedSeriesException(
        Reason.SERIES_LIMIT,
        "series " + shortened(series) + ": labels of more than " + MAX_CHARACTERS + " characters");
  }

  private static RefusedSeriesException refused(Labels of, String reason) {
    return new RefusedSeriesException(
        Reason.SERIES_LIMIT, "series " + shortened(of) + ": " + reason);
  }

  /// Truncates before formatting, because the labels may be very long.
  private static String shortened(Labels of) {
    String[] first = new String[2 * Math.min(of.size(), SHOWN / 4)];
    for (int i = 0; i < first.length; i += 2) {
      first[i] = shortened(of.name(i / 2));
      first[i + 1] = shortened(of.value(i / 2));
    }
    return shortened(Labels.ofSorted(first).toString());
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "…";
  }
}
