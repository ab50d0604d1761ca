package tocsin.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;

/// Query results that depend only on the evaluation time. Three instances appear and disappear for
/// periods of 30 s or more.
final class Conditions implements Expressions {
  private static final int INSTANCES = 3;

  private final long seed;
  private final Instant begin;

  /// All results before `begin` are empty.
  Conditions(long seed, Instant begin) {
    this.seed = seed;
    this.begin = begin;
  }

  @Override
  public Expression compile(String text) {
    return new Expression() {
      @Override
      public String canonical() {
        return text;
      }

      @Override
      public List<List<Matcher>> selectors() {
        return List.of(List.of(Matcher.equal(Labels.METRIC_NAME, text)));
      }

      @Override
      public List<Sample> evaluate(long atMillis) {
        var samples = new ArrayList<Sample>();
        for (int i = 0; i < INSTANCES; i++) {
          if (holds(text, i, atMillis)) {
            Labels labels = Labels.of("instance", "n" + i);
            samples.add(new Sample(labels, atMillis, atMillis / 1e3 + i));
          }
        }
        return samples;
      }
    };
  }

  private boolean holds(String text, int instance, long atMillis) {
    if (atMillis < begin.toEpochMilli()) {
      return false;
    }
    long what = seed ^ (text.hashCode() * 31L + instance) * 0x9E3779B97F4A7C15L;
    long stretch = new SplittableRandom(what).nextLong(30_000, 200_000);
    return new SplittableRandom(what ^ atMillis / stretch).nextInt(5) < 3;
  }
}
