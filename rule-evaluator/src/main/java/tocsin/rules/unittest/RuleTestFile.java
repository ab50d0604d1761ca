package tocsin.rules.unittest;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// A file of unit tests as promtool has it, with Tocsin's assertions about routing.
///
/// @param ruleFiles globs, relative to the file
/// @param evaluationInterval how often all groups are evaluated
/// @param groupOrder groups that are evaluated in this order
/// @param fuzzyCompare whether floats may differ in their last bit
/// @param alertmanagerConfig the configuration that alerts are routed by, relative to the file
public record RuleTestFile(
    Path file,
    List<String> ruleFiles,
    Duration evaluationInterval,
    List<String> groupOrder,
    boolean fuzzyCompare,
    Optional<String> alertmanagerConfig,
    List<Test> tests) {
  /// Copies the lists.
  public RuleTestFile {
    ruleFiles = List.copyOf(ruleFiles);
    groupOrder = List.copyOf(groupOrder);
    tests = List.copyOf(tests);
  }

  /// One test.
  ///
  /// @param interval between samples of input series
  /// @param start of the first sample and the first evaluation
  public record Test(
      String name,
      Duration interval,
      Instant start,
      List<InputSeries> series,
      Labels externalLabels,
      String externalUrl,
      List<AlertCheck> alertChecks,
      List<ExpressionCheck> expressionChecks,
      Routing routing) {
    /// Copies the lists.
    public Test {
      series = List.copyOf(series);
      alertChecks = List.copyOf(alertChecks);
      expressionChecks = List.copyOf(expressionChecks);
    }

    /// The time of the last assertion.
    public Instant end() {
      Duration last = Duration.ZERO;
      for (AlertCheck check : alertChecks) {
        last = later(last, check.evalTime());
      }
      for (ExpressionCheck check : expressionChecks) {
        last = later(last, check.evalTime());
      }
      return start.plus(later(last, routing.last()));
    }
  }

  static Duration later(Duration a, Duration b) {
    return a.compareTo(b) >= 0 ? a : b;
  }

  /// A series and its values, in promtool's notation.
  public record InputSeries(String series, String values) {}

  /// The alerts of one name that must fire at a time.
  public record AlertCheck(Duration evalTime, String alertname, List<ExpectedAlert> expected) {
    /// Copies the list.
    public AlertCheck {
      expected = List.copyOf(expected);
    }
  }

  /// An expected alert. Its labels include `alertname`.
  public record ExpectedAlert(Labels labels, Labels annotations) {}

  /// The expected result of an expression at a time.
  public record ExpressionCheck(
      String expression, Duration evalTime, List<ExpectedSample> expected) {
    /// Copies the list.
    public ExpressionCheck {
      expected = List.copyOf(expected);
    }
  }

  /// An expected sample.
  ///
  /// @param labels in series notation
  /// @param histogram in histogram notation; empty for a float
  public record ExpectedSample(String labels, double value, String histogram) {}

  /// The routing inputs and assertions that Tocsin adds to promtool's format.
  public record Routing(
      List<InputAlert> alerts,
      List<InputSilence> silences,
      List<GroupCheck> groupChecks,
      List<NotificationCheck> notificationChecks) {
    /// No assertion.
    public static final Routing NONE = new Routing(List.of(), List.of(), List.of(), List.of());

    /// Copies the lists.
    public Routing {
      alerts = List.copyOf(alerts);
      silences = List.copyOf(silences);
      groupChecks = List.copyOf(groupChecks);
      notificationChecks = List.copyOf(notificationChecks);
    }

    /// Whether anything is asserted.
    public boolean isEmpty() {
      return groupChecks.isEmpty() && notificationChecks.isEmpty();
    }

    Duration last() {
      Duration last = Duration.ZERO;
      for (GroupCheck check : groupChecks) {
        last = later(last, check.evalTime());
      }
      for (NotificationCheck check : notificationChecks) {
        last = later(last, check.to());
      }
      return last;
    }
  }

  /// An alert posted to the API, and refreshed while it fires.
  public record InputAlert(Labels labels, Labels annotations, Duration from, Duration until) {
    /// The version that is posted at a time; empty before it starts.
    ///
    /// @param validFor the time until it expires
    public Optional<Alert> at(Instant start, Instant now, Duration validFor) {
      Instant begin = start.plus(from);
      if (now.isBefore(begin)) {
        return Optional.empty();
      }
      Instant over = start.plus(until);
      Instant ends = over.isAfter(now) ? now.plus(validFor) : over;
      return Optional.of(new Alert(labels, annotations, begin, ends, now, "", false));
    }
  }

  /// A silence.
  ///
  /// @param matchers in the syntax of `alertmanager.yml`
  public record InputSilence(List<String> matchers, Duration from, Duration until) {
    /// Copies the matchers.
    public InputSilence {
      matchers = List.copyOf(matchers);
    }
  }

  /// The expected routing of an alert at a time. Empty fields are not checked.
  ///
  /// @param labels a subset of the alert's labels
  /// @param receivers in routing order
  /// @param groupLabels one set for each receiver
  /// @param state `active`, `silenced`, `inhibited`, `muted` or `absent`
  public record GroupCheck(
      Duration evalTime,
      Labels labels,
      Optional<List<String>> receivers,
      Optional<List<Labels>> groupLabels,
      Optional<String> state) {}

  /// Exactly the notifications that a receiver must get in a time range.
  public record NotificationCheck(
      String receiver, Duration from, Duration to, List<ExpectedNotification> expected) {
    /// Copies the list.
    public NotificationCheck {
      expected = List.copyOf(expected);
    }
  }

  /// An expected notification. Empty fields are not checked.
  ///
  /// @param status `firing` or `resolved`
  /// @param firing a subset of the labels of each firing alert
  /// @param resolved the same for resolved alerts
  /// @param texts templates and their expected output
  public record ExpectedNotification(
      Optional<Duration> at,
      Optional<String> status,
      Optional<Labels> groupLabels,
      Optional<List<Labels>> firing,
      Optional<List<Labels>> resolved,
      Map<String, String> texts) {
    /// Copies the texts.
    public ExpectedNotification {
      texts = Map.copyOf(texts);
    }
  }
}
