package tocsin.server.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;

/// Prints API responses in one of amtool's three formats.
public record Output(Style style, GoLayout dates, PrintStream out) {
  /// An output format.
  public enum Style {
    /// The main fields, as a table.
    SIMPLE,
    /// Everything, as a table.
    EXTENDED,
    /// The API's JSON.
    JSON
  }

  public void alerts(JsonNode alerts) {
    switch (style) {
      case JSON -> json(alerts);
      case SIMPLE -> {
        var table = new Table("Alertname", "Starts At", "Summary", "State");
        for (JsonNode alert : sorted(alerts, "startsAt")) {
          table.line(
              alert.path("labels").path("alertname").asText(),
              date(alert, "startsAt"),
              alert.path("annotations").path("summary").asText(),
              alert.path("status").path("state").asText());
        }
        table.print(out);
      }
      case EXTENDED -> {
        var table =
            new Table("Labels", "Annotations", "Starts At", "Ends At", "Generator URL", "State");
        for (JsonNode alert : sorted(alerts, "startsAt")) {
          table.line(
              labels(alert.path("labels")),
              labels(alert.path("annotations")),
              date(alert, "startsAt"),
              date(alert, "endsAt"),
              alert.path("generatorURL").asText(),
              alert.path("status").path("state").asText());
        }
        table.print(out);
      }
    }
  }

  public void silences(List<JsonNode> silences) {
    var list = Json.MAPPER.createArrayNode().addAll(silences);
    switch (style) {
      case JSON -> json(list);
      case SIMPLE -> {
        var table = new Table("ID", "Matchers", "Ends At", "Created By", "Comment");
        for (JsonNode silence : sorted(list, "endsAt")) {
          table.line(
              silence.path("id").asText(),
              matchers(silence).stream().map(MatcherText::of).collect(Collectors.joining(" ")),
              date(silence, "endsAt"),
              silence.path("createdBy").asText(),
              silence.path("comment").asText());
        }
        table.print(out);
      }
      case EXTENDED -> extended(list).print(out);
    }
  }

  private Table extended(JsonNode silences) {
    var table =
        new Table("ID", "Matchers", "Starts At", "Ends At", "Updated At", "Created By", "Comment");
    for (JsonNode silence : sorted(silences, "endsAt")) {
      table.line(
          silence.path("id").asText(),
          MatcherText.of(matchers(silence)),
          date(silence, "startsAt"),
          date(silence, "endsAt"),
          date(silence, "updatedAt"),
          silence.path("createdBy").asText(),
          silence.path("comment").asText());
    }
    return table;
  }

  public void cluster(JsonNode cluster) {
    if (style == Style.JSON) {
      json(cluster);
      return;
    }
    out.print("Cluster Status:  " + cluster.path("status").asText() + "\n");
    out.print("Node Name:       " + cluster.path("name").asText() + "\n");
    if (style == Style.EXTENDED) {
      out.print("\n");
      var table = Table.withOpenHeader("Address", "Name");
      list(cluster.path("peers")).stream()
          .sorted(Comparator.comparing(peer -> peer.path("address").asText()))
          .forEach(peer -> table.line(peer.path("address").asText(), peer.path("name").asText()));
      table.print(out);
    }
  }

  public void json(JsonNode node) {
    out.print(Json.text(node) + "\n");
  }

  public String date(JsonNode object, String field) {
    return date(object.path(field).asText());
  }

  public String date(String time) {
    return time.isEmpty() ? "" : dates.format(time);
  }

  private static String labels(JsonNode object) {
    return labels(
        object
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().asText())));
  }

  public static String labels(Map<String, String> labels) {
    return labels.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(Labels.BYTE_ORDER))
        .map(each -> TerminalStream.oneLine(each.getKey()) + "=" + Quoting.quote(each.getValue()))
        .collect(Collectors.joining(" "));
  }

  static List<Matcher> matchers(JsonNode silence) {
    var matchers = new ArrayList<Matcher>();
    for (JsonNode each : silence.path("matchers")) {
      boolean regex = each.path("isRegex").asBoolean();
      boolean equal = each.path("isEqual").asBoolean(true);
      MatchType type =
          regex
              ? (equal ? MatchType.MATCHES : MatchType.NOT_MATCHES)
              : (equal ? MatchType.EQUAL : MatchType.NOT_EQUAL);
      matchers.add(Matcher.of(type, each.path("name").asText(), each.path("value").asText()));
    }
    return matchers;
  }

  private static List<JsonNode> sorted(JsonNode list, String field) {
    return list(list).stream()
        .sorted(
            Comparator.comparing(
                each -> OffsetDateTime.parse(each.path(field).asText()).toInstant()))
        .toList();
  }

  public static List<JsonNode> list(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }
}
