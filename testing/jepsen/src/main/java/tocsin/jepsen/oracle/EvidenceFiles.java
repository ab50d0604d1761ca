package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.oracle.Evidence.Series;

/// Writes what a verdict rests on, as text for `grep` and `diff`.
record EvidenceFiles(Path folder) {
  /// Writes `timeline.txt`, and the series of the oracle and of each member.
  void write(Evidence evidence) throws IOException {
    var events = new ArrayList<Map.Entry<Instant, String>>();
    for (var each : evidence.disturbances()) {
      events.add(Map.entry(each.from(), "fault " + each.fault() + " of " + each.victim()));
      events.add(Map.entry(each.to(), "healed " + each.fault() + " of " + each.victim()));
    }
    for (var each : evidence.incidents()) {
      events.add(Map.entry(each.start(), "oracle " + each.alert() + " firing"));
      each.end()
          .ifPresent(end -> events.add(Map.entry(end, "oracle " + each.alert() + " resolved")));
    }
    evidence.notifications().forEach(each -> events.add(Map.entry(each.at(), "tocsin " + each)));
    evidence.settle().forEach((at, settle) -> events.add(Map.entry(at, "settle " + settle)));
    events.add(Map.entry(evidence.end(), "end of the comparison"));
    events.sort(Map.Entry.comparingByKey());
    Files.write(
        folder.resolve("timeline.txt"),
        events.stream().map(each -> each.getKey() + " " + each.getValue()).toList());
    write("oracle", evidence.expected());
    for (var member : evidence.stored().entrySet()) {
      write(member.getKey(), member.getValue());
    }
  }

  private void write(String server, Series series) throws IOException {
    var lines = new ArrayList<String>();
    series
        .values()
        .forEach((name, values) ->
            values.forEach((at, value) -> lines.add(name + " " + at + " " + value)));
    Files.write(folder.resolve("series-" + server + ".txt"), lines);
  }

  void write(List<LoadBalancer.Write> writes) throws IOException {
    Files.write(folder.resolve("writes.txt"), writes.stream().map(Object::toString).toList());
  }

  void write(Verdict verdict) throws IOException {
    var lines = new ArrayList<>(List.of(verdict.result().toString()));
    verdict.measures().forEach((name, value) -> lines.add(name + ": " + value));
    lines.addAll(verdict.findings());
    Files.write(folder.resolve("verdict.txt"), lines);
  }
}
