package tocsin.server.cli.routingtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.rules.unittest.Failure;
import tocsin.rules.unittest.RuleTestFile.ExpectedNotification;
import tocsin.rules.unittest.RuleTestFile.NotificationCheck;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.server.replay.VirtualPipeline;

/// Compares a receiver's notifications with the expected ones, in order.
record NotificationMatch(
    Test test,
    BiFunction<String, Notification, String> render,
    NotificationCheck check,
    List<VirtualPipeline.Page> pages) {

  void into(List<Failure> failures) {
    Instant from = test.start().plus(check.from());
    Instant to = test.start().plus(check.to());
    List<VirtualPipeline.Page> got =
        pages.stream()
            .filter(page -> page.notification().receiver().equals(check.receiver()))
            .filter(page -> !page.at().isBefore(from) && page.at().isBefore(to))
            .toList();
    var lines = new ArrayList<String>();
    for (int i = 0; i < Math.max(got.size(), check.expected().size()); i++) {
      if (i >= got.size()) {
        lines.add(
            "- notification "
                + (i + 1)
                + ": "
                + describe(check.expected().get(i))
                + " was not sent");
      } else if (i >= check.expected().size()) {
        lines.add("+ notification " + (i + 1) + ": " + describe(got.get(i)));
      } else {
        compare(i, check.expected().get(i), got.get(i), lines);
      }
    }
    if (!lines.isEmpty()) {
      failures.add(
          Failure.of(
              test,
              "notifications of "
                  + check.receiver()
                  + " from "
                  + DurationText.format(check.from())
                  + " to "
                  + DurationText.format(check.to()),
              lines));
    }
  }

  private String since(Instant at) {
    return DurationText.format(Duration.between(test.start(), at));
  }

  private String describe(VirtualPipeline.Page page) {
    Notification sent = page.notification();
    return "at "
        + since(page.at())
        + " "
        + status(sent)
        + " "
        + sent.groupLabels()
        + " firing "
        + labels(sent, false)
        + " resolved "
        + labels(sent, true);
  }

  /// Only what the test specifies.
  private static String describe(ExpectedNotification expected) {
    return Stream.of(
            expected.at().map(at -> "at " + DurationText.format(at)),
            expected.firing().isEmpty() && expected.resolved().isEmpty()
                ? expected.status()
                : Optional.<String>empty(),
            expected.groupLabels().map(Labels::toString),
            expected.firing().map(alerts -> "firing " + alerts),
            expected.resolved().map(alerts -> "resolved " + alerts))
        .flatMap(Optional::stream)
        .reduce((left, right) -> left + " " + right)
        .orElse("any notification");
  }

  private static String status(Notification sent) {
    return sent.isFiring() ? "firing" : "resolved";
  }

  private static List<Labels> labels(Notification sent, boolean resolved) {
    return sent.alerts().stream()
        .filter(alert -> alert.isResolved(sent.now()) == resolved)
        .map(Alert::labels)
        .toList();
  }

  private void compare(
      int place, ExpectedNotification expected, VirtualPipeline.Page page, List<String> lines) {
    Notification sent = page.notification();
    var own = new ArrayList<String>();
    differ("at", expected.at().map(DurationText::format), since(page.at()), own);
    differ("status", expected.status(), status(sent), own);
    differ(
        "group_labels",
        expected.groupLabels().map(Labels::toString),
        sent.groupLabels().toString(),
        own);
    expected.firing().ifPresent(all -> match("firing", all, labels(sent, false), own));
    expected.resolved().ifPresent(all -> match("resolved", all, labels(sent, true), own));
    expected
        .texts()
        .forEach((template, text) -> {
          String rendered = render.apply(template, sent);
          differ(template, Optional.of(text), rendered, own);
        });
    if (!own.isEmpty()) {
      lines.add("~ notification " + (place + 1) + ": " + describe(page));
      lines.addAll(own);
    }
  }

  private static void differ(
      String what, Optional<String> expected, String got, List<String> lines) {
    if (expected.isPresent() && !expected.get().equals(got)) {
      lines.add("    " + what + ": expected \"" + expected.get() + "\"");
      lines.add("    " + " ".repeat(what.length()) + "       got \"" + got + "\"");
    }
  }

  /// Each expected set of labels is found in one alert, and no alert is left over.
  private static void match(
      String what, List<Labels> expected, List<Labels> got, List<String> lines) {
    var left = new ArrayList<>(got);
    for (Labels labels : expected) {
      Optional<Labels> found =
          left.stream().filter(each -> RoutingTest.contains(each, labels)).findFirst();
      if (found.isPresent()) {
        left.remove(found.get());
      } else {
        lines.add("    " + what + ": " + labels + " is missing");
      }
    }
    left.forEach(labels -> lines.add("    " + what + ": " + labels + " is not expected"));
  }
}
