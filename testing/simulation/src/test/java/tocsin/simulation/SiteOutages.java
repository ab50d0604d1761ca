package tocsin.simulation;

import java.time.Instant;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;

/// Sites that are down in turn, once in each period. A site's host is down in the middle of that
/// time. Lengths are in steps.
final class SiteOutages {
  static final int SITES = 8;
  static final int PERIOD = 32;
  static final int OUTAGE = 8;

  private SiteOutages() {}

  static List<Sample> scrape(int site, int step, Instant at) {
    int phase = step < 4 * site ? OUTAGE : (step - 4 * site) % PERIOD;
    return List.of(
        sample("site_down", site, at, phase < OUTAGE),
        sample("host_down", site, at, phase >= 2 && phase < OUTAGE - 2));
  }

  static Sample sample(String metric, int site, Instant at, boolean down) {
    return new Sample(
        Labels.of("__name__", metric, "site", "s" + site), at.toEpochMilli(), down ? 1 : 0);
  }
}
