package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tocsin.integration.Sha256;

/// Why `--fail-on` refuses a change.
///
/// @param code stands for the alerts, receivers and parts that are concerned. So accepting it
///   covers no loss that a later commit adds
record Objection(String reason, String code) {
  /// Empty if a report has nothing to object to.
  static Optional<Objection> to(JsonNode report, boolean countsDelays) {
    var reasons = new ArrayList<String>();
    var subjects = new TreeSet<String>();
    for (String kind : countsDelays ? List.of("lost", "delayed") : List.of("lost")) {
      for (JsonNode page : report.path(kind)) {
        subjects.add(kind + page.at("/labels/alertname") + page.path("receiver"));
      }
      if (!report.path(kind).isEmpty()) {
        reasons.add("The change would " + (kind.equals("lost") ? "lose" : "delay") + " a page.");
      }
    }
    report.path("unevaluated").forEach(part -> subjects.add(part.asText()));
    if (!report.path("unevaluated").isEmpty()) {
      reasons.add("A part of the change was not evaluated.");
    }
    return reasons.stream()
        .findFirst()
        .map(reason ->
            new Objection(reason, "accept-" + Sha256.hex(subjects.toString()).substring(0, 8)));
  }

  boolean isAcceptedIn(String text) {
    return text.contains(code);
  }

  /// The last line of a report.
  String advice(String accepted) {
    return isAcceptedIn(accepted)
        ? "The author has accepted this, with " + code + "."
        : "If this is intended, write "
            + code
            + " in the text for --accept, such as the description of the pull request.";
  }
}
