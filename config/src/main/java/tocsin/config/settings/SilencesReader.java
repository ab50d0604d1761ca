package tocsin.config.settings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tocsin.config.TimeIntervalReader;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.silence.NoticeLabels;
import tocsin.silence.NoticeSettings;
import tocsin.silence.RecurringSilence;
import tocsin.silence.RecurringSilences;
import tocsin.silence.SilencePolicy;
import tocsin.silence.SilenceSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads the `silences` section of `tocsin.yml`.
final class SilencesReader {
  private static final int REFERENCE_YEAR = 2024;

  private SilencesReader() {}

  static SilenceSettings read(Fields fields) {
    SilencePolicy policy =
        fields.fields("policy").map(SilencesReader::policy).orElse(SilencePolicy.NONE);
    NoticeSettings notices =
        fields.fields("notices").map(SilencesReader::notices).orElse(NoticeSettings.NONE);
    var recurring = new LinkedHashMap<String, RecurringSilence>();
    for (YamlNode item : fields.items("recurring")) {
      RecurringSilence silence = recurring(Fields.of(item, fields.problems()), policy);
      if (recurring.put(silence.name(), silence) != null) {
        fields.problems().add(item, "the name \"" + silence.name() + "\" is not unique");
      }
    }
    if (recurring.size() > RecurringSilences.LIMIT) {
      fields.problem("recurring", "expected at most " + RecurringSilences.LIMIT + " entries");
    }
    fields.done("silences");
    return new SilenceSettings(policy, notices, List.copyOf(recurring.values()));
  }

  private static SilencePolicy policy(Fields fields) {
    var policy =
        new SilencePolicy(
            fields.duration("max_duration").filter(Duration::isPositive),
            fields
                .parsed(
                    "comment_pattern", text -> Matcher.promql(MatchType.MATCHES, "comment", text))
                .filter(pattern -> !pattern.value().isEmpty()),
            fields.bool("reject_match_all").orElse(false));
    fields.done("silence policy");
    return policy;
  }

  private static NoticeSettings notices(Fields fields) {
    Map<String, String> labels = fields.textMap("labels");
    List<String> copied = fields.texts("copy_labels");
    checkNames(fields, "labels", labels.keySet());
    checkNames(fields, "copy_labels", copied);
    Duration within = fields.duration("expiring_within").orElse(Duration.ZERO);
    if (within.isPositive() && within.toMinutes() == 0) {
      fields.problem("expiring_within", "expected at least 1m, or 0s for no notices");
    }
    var notices =
        new NoticeSettings(fields.bool("created").orElse(false), within, Labels.of(labels), copied);
    if (!notices.created() && within.isZero()) {
      fields.withoutEffect("set created or expiring_within", "labels", "copy_labels");
    }
    fields.done("silence notices");
    return notices;
  }

  private static void checkNames(Fields fields, String key, Iterable<String> names) {
    for (String name : names) {
      if (!LabelNames.isUtf8(name)) {
        fields.problem(key, "\"" + name + "\" is not a valid label name");
      } else if (NoticeLabels.RESERVED.contains(name)) {
        fields.problem(key, "the label \"" + name + "\" is set by Tocsin");
      }
    }
  }

  private static RecurringSilence recurring(Fields fields, SilencePolicy policy) {
    Problems problems = fields.problems();
    int known = problems.all().size();
    var silence =
        new RecurringSilence(
            fields.text("name", ""),
            matchers(fields),
            TimeIntervalReader.schedule(fields.items("time_intervals"), problems),
            fields.text("created_by", "tocsin.yml"),
            fields.text("comment", ""));
    fields.done("recurring silence");
    YamlNode at = fields.node();
    if (problems.all().size() == known) {
      referenceTimes(silence)
          .flatMap(from -> silence.problem(policy, from).stream())
          .findFirst()
          .ifPresent(problem -> problems.add(at, problem));
    }
    return silence;
  }

  /// Windows are checked from fixed dates, because a file must not become invalid with time.
  private static Stream<Instant> referenceTimes(RecurringSilence silence) {
    Stream<Integer> named =
        silence.schedule().intervals().stream()
            .flatMap(interval -> interval.years().orElse(List.of()).stream())
            .map(years -> Math.clamp(years.begin(), REFERENCE_YEAR, 9999));
    return Stream.concat(Stream.of(REFERENCE_YEAR), named)
        .distinct()
        .map(year -> Instant.parse(year + "-01-01T00:00:00Z"));
  }

  static List<Matcher> matchers(Fields fields) {
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "config");
    var matchers = new ArrayList<Matcher>();
    for (String text : fields.texts("matchers")) {
      try {
        matchers.addAll(parser.list(text));
      } catch (IllegalArgumentException e) {
        fields.problem("matchers", String.valueOf(e.getMessage()));
      }
    }
    return matchers;
  }
}
