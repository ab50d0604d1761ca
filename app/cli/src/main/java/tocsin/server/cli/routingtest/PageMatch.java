package tocsin.server.cli.routingtest;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.server.cli.routingtest.Scenario.ExpectedPage;
import tocsin.server.cli.routingtest.Scenario.PagingCheck;
import tocsin.server.replay.VirtualPipeline;

/// Compares who was paged with who should have been. A page is a delivered notification with an
/// alert that needs its recipient.
///
/// @param people by receiver
record PageMatch(Instant start, PagingCheck check, Map<String, String> people) {
  private static final int MAX_LINES = 50;

  private record Paged(Duration at, Optional<String> person, String receiver, List<String> alerts) {
    boolean fits(ExpectedPage expected) {
      return expected.at().orElse(at).equals(at)
          && expected.person().or(() -> person).equals(person)
          && expected.receiver().orElse(receiver).equals(receiver);
    }

    String text() {
      return describe(new ExpectedPage(Optional.of(at), person, Optional.of(receiver)))
          + " for "
          + String.join(", ", alerts);
    }
  }

  /// Both lists as lines; empty if they agree. Pages of one instant can be expected in any order.
  List<String> difference(List<VirtualPipeline.Page> notifications) {
    List<Paged> got =
        notifications.stream()
            .map(this::paged)
            .filter(page -> check.period().contains(page.at()) && !page.alerts().isEmpty())
            .toList();
    if (agrees(got)) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    list("expected", check.expected().stream().map(PageMatch::describe).toList(), lines);
    list("got", got.stream().map(Paged::text).toList(), lines);
    return lines;
  }

  private boolean agrees(List<Paged> got) {
    if (got.size() != check.expected().size()) {
      return false;
    }
    var left = new ArrayList<>(got);
    // One that names its receiver chooses first, because a person can have several.
    for (boolean namesReceiver : List.of(true, false)) {
      for (int i = 0; i < got.size(); i++) {
        ExpectedPage expected = check.expected().get(i);
        Duration at = got.get(i).at();
        if (expected.receiver().isPresent() == namesReceiver) {
          left.stream()
              .filter(page -> page.at().equals(at) && page.fits(expected))
              .findFirst()
              .ifPresent(left::remove);
        }
      }
    }
    return left.isEmpty();
  }

  private Paged paged(VirtualPipeline.Page page) {
    Notification sent = page.notification();
    List<String> alerts =
        sent.alerts().stream()
            .filter(alert -> !alert.isResolved(sent.now()))
            .filter(alert -> page.request().urgency(alert).wakes())
            .map(Alert::labels)
            .filter(labels -> RoutingTest.contains(labels, check.labels()))
            .map(labels -> labels.find(Labels.ALERT_NAME).orElseGet(labels::toString))
            .distinct()
            .toList();
    return new Paged(
        Duration.between(start, page.at()).truncatedTo(ChronoUnit.MILLIS),
        Optional.ofNullable(people.get(sent.receiver())),
        sent.receiver(),
        alerts);
  }

  private static void list(String title, List<String> pages, List<String> lines) {
    lines.add(title + (pages.isEmpty() ? ": no page" : ":"));
    pages.stream().limit(MAX_LINES).forEach(page -> lines.add("  - " + page));
    if (pages.size() > MAX_LINES) {
      lines.add("  and " + (pages.size() - MAX_LINES) + " more");
    }
  }

  private static String describe(ExpectedPage page) {
    return Stream.of(
            page.at().map(at -> "at: " + DurationText.format(at)),
            page.person().map("person: "::concat),
            page.receiver().map("receiver: "::concat))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
