package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.Oracle.Incident;
import tocsin.rules.Pager.Page;
import tocsin.rules.SampleSink.Sample;
import tocsin.testkit.Draw;
import tocsin.testkit.Seeded;
import tocsin.yaml.Problems;

/// Flapping alerts whose senders stall together, and deliver their backlogs at different speeds.
/// New incidents then begin before the rewind.
class BacklogOrderTest {
  private static final int SEEDS = Integer.getInteger("seeds", 40);
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final int STEP = 2_000;
  private static final int STALL = 60_000;
  private static final int END = 200_000;
  private static final String RULES =
      "groups: [{name: g, interval: 2s, rules: [{alert: High, expr: load == 1, for: 2s}]}]";

  @Test
  void everyIncidentIsSentOnceOrRecorded() {
    Seeded.forAll(SEEDS, Trial::new, Trial::check);
  }

  @Test
  void thatHoldsAlthoughAMemberFailsBeforeTheRewind() {
    Seeded.forAll(SEEDS, Trial::new, trial -> trial.killOneMember().check());
  }

  private static final class Trial {
    private final TestCluster cluster = new TestCluster();
    private final Instant start = cluster.loop.now();
    private final Map<String, TestCluster.Member> members = new TreeMap<>();
    private final List<Sample> samples = new ArrayList<>();
    private final RandomGenerator random;
    private final int stallEnd;

    Trial(Draw draw) {
      random = draw.random();
      stallEnd = STALL + random.nextInt(20_000, 28_000);
      cluster.tolerance = Duration.ofSeconds(30);
      cluster.pace = () -> Duration.ofMillis(random.nextLong(30));
      for (int host = 0; host < 3; host++) {
        schedule(Labels.of("__name__", "load", "host", "h" + host));
      }
    }

    /// The value changes every four steps. Samples arrive in order.
    private void schedule(Labels series) {
      int phase = random.nextInt(8 * STEP);
      int backlogPace = random.nextInt(10, 700);
      int arrival = 0;
      for (int at = phase % STEP; at < END; at += STEP) {
        int value = (at + phase) / (4 * STEP) % 2;
        var sample = new Sample(series, start.plusMillis(at).toEpochMilli(), value);
        int due = at + 2_000;
        arrival = Math.max(arrival + backlogPace, due < STALL ? due : Math.max(due, stallEnd));
        samples.add(sample);
        cluster.loop.after(Duration.ofMillis(arrival), () -> cluster.push(List.of(sample)));
      }
    }

    Trial killOneMember() {
      String name = MEMBERS.get(random.nextInt(MEMBERS.size()));
      cluster.loop.after(
          Duration.ofMillis(stallEnd + random.nextInt(12_000)), () -> members.get(name).kill());
      return this;
    }

    void check() {
      MEMBERS.forEach(
          name -> members.put(name, cluster.start(name).load("rules.yml", "groups: []")));
      cluster.pass(10);
      List<RuleGroupSpec> groups = RuleFile.read("rules.yml", RULES, _ -> {}, new Problems());
      Instant end = start.plusMillis(END - 30_000);
      var oracle = new Oracle(groups, samples, cluster.loop.now(), end);
      members.values().forEach(member -> member.load("rules.yml", RULES));
      cluster.loop.advance(Duration.between(cluster.loop.now(), start.plusMillis(END)));

      assertThat(oracle.incidents).hasSizeGreaterThan(20);
      for (Incident incident : oracle.incidents) {
        if (incident.end().isAfter(end)) {
          continue;
        }
        List<Page> pages =
            cluster.pager.pages().stream()
                .filter(page -> page.labels.equals(incident.labels()))
                .toList();
        List<Page> own = pages.stream().filter(page -> page.asStated().overlaps(incident)).toList();
        boolean overtaken =
            cluster.overtaken.stream()
                .anyMatch(alert ->
                    alert.labels().equals(incident.labels())
                        && alert.startsAt().equals(incident.start()));
        assertThat(own).as("%s in %s", incident, pages).hasSize(overtaken ? 0 : 1);
        assertThat(own).noneMatch(page -> page.expired || page.resolved.isBefore(incident.end()));
        if (overtaken) {
          assertThat(pages)
              .as("%s in %s", incident, pages)
              .anyMatch(page ->
                  page.start.isAfter(incident.end())
                      && page.start.isBefore(start.plusMillis(stallEnd + 30_000)));
        }
      }
    }

    @Override
    public String toString() {
      return "stall until " + start.plusMillis(stallEnd);
    }
  }
}
