package tocsin.server.ui.notebooks;

import com.google.common.base.Enums;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.Notebook.Cell;
import tocsin.server.notebooks.Notebook.CellKind;
import tocsin.server.ui.alerts.AlertRules;
import tocsin.server.ui.graph.Subexpressions;
import tocsin.server.ui.page.Fields;
import tocsin.text.MarkdownText;

/// Builds notebooks that are not saved yet.
final class Drafts {
  private static final Duration MARGIN = Duration.ofMinutes(30);

  private Drafts() {}

  /// Reads the notebook form. Empty cells are dropped, and one of an unknown kind is kept as text.
  static Notebook fromForm(Fields form) {
    List<String> kinds = form.values().getOrDefault("kind", List.of());
    List<String> contents = form.values().getOrDefault("content", List.of());
    var cells = new ArrayList<Cell>();
    for (int i = 0; i < contents.size(); i++) {
      CellKind kind =
          Enums.getIfPresent(CellKind.class, i < kinds.size() ? kinds.get(i) : "")
              .or(CellKind.TEXT);
      if (!contents.get(i).isBlank()) {
        cells.add(new Cell(kind, contents.get(i).replace("\r\n", "\n").stripTrailing()));
      }
    }
    return withRange(form.get("title"), form, cells);
  }

  /// Starts a notebook from the fields of the query page.
  static Notebook fromQuery(Fields query) {
    CellKind graph = query.get("threshold").isEmpty() ? CellKind.GRAPH : CellKind.THRESHOLD;
    return withRange(
        "",
        query,
        List.of(
            new Cell(
                query.get("g0.tab").equals("1") ? CellKind.TABLE : graph, query.get("g0.expr"))));
  }

  private static Notebook withRange(String title, Fields fields, List<Cell> cells) {
    String range = fields.get("g0.range_input");
    return new Notebook(
        title,
        range.isEmpty() ? "1h" : range,
        fields.get("g0.end_input"),
        fields.get("storage"),
        fields.get("series"),
        fields.get("fired"),
        cells);
  }

  /// The alert's rule and its parts, around the time it fired. The range is fixed, so a saved
  /// notebook keeps showing the incident.
  static Notebook investigating(Alert alert, Optional<AlertRules.Rule> rule, Instant now) {
    Instant fired = alert.startsAt().truncatedTo(ChronoUnit.SECONDS);
    Instant end = Collections.min(List.of(fired.plus(MARGIN), now.truncatedTo(ChronoUnit.SECONDS)));
    Duration range =
        Duration.between(rule.map(AlertRules.Rule::from).orElse(fired.minus(MARGIN)), end);
    var cells = new ArrayList<Cell>();
    cells.add(new Cell(CellKind.TEXT, describe(alert, fired)));
    if (rule.isPresent()) {
      cells.add(new Cell(CellKind.THRESHOLD, rule.get().expression()));
      Subexpressions.parts(rule.get().expression())
          .forEach(part -> cells.add(new Cell(CellKind.GRAPH, part)));
    } else {
      cells.add(
          new Cell(
              CellKind.TEXT,
              "No loaded rule matches this alert, and its source link has no" + " expression."));
      cells.add(new Cell(CellKind.GRAPH, ""));
    }
    return new Notebook(
        "Investigation of " + alert.title(),
        DurationText.format(Duration.ofMinutes(Math.max(range.toMinutes(), MARGIN.toMinutes()))),
        end.toString(),
        rule.map(AlertRules.Rule::storage).orElse(""),
        rule.map(AlertRules.Rule::selector).orElse(""),
        fired.toString(),
        cells);
  }

  private static String describe(Alert alert, Instant fired) {
    var text =
        new StringBuilder(
            "Fired at " + fired + ": " + MarkdownText.escape(alert.labels().toString()) + "\n");
    alert
        .annotations()
        .forEachLabel((name, value) ->
            text.append("\n- **")
                .append(MarkdownText.escape(name))
                .append("**: ")
                .append(MarkdownText.escape(value)));
    return text.toString();
  }
}
