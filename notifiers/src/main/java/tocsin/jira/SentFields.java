package tocsin.jira;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Json;
import tocsin.integration.Sha256;
import tocsin.jira.IssueFields.Rendered;

/// What Tocsin last sent to an issue, so that an update leaves alone what people have set since. A
/// group that fires again does not get the log's record, so an issue property holds a copy. The
/// log's record wins, because it costs no request and works with a Jira that keeps no properties.
///
/// @param receiverData for the notification log: the issue, its labels and a hash of each field
record SentFields(Map<String, String> receiverData) {
  static final String PROPERTY = "tocsin.sent";

  /// Separated by spaces, which no label contains. Entries of Alertmanager and 0.9.0 lack the key.
  private static final String LABELS = "sentLabels";

  private static final String HASH_PREFIX = "sentField.";
  private static final int HASH_DIGITS = 16;

  /// Only `enable_update` decides whether the texts are sent, and labels are compared one by one.
  private static final Set<String> UNHASHED = Set.of("summary", "description", "labels");

  /// The state of an issue that has got these fields and labels.
  static SentFields of(Issue issue, Rendered rendered) {
    return new SentFields(issue.receiverData()).after(rendered);
  }

  /// The state before an update. Without a record, any field may be a person's, so the rendered
  /// values count as sent. But a reopening is a new incident, which needs its own priority.
  static SentFields before(Issue issue, Map<String, String> logged, Rendered rendered) {
    if (logged.containsKey(LABELS) && issue.isSame(Issue.remembered(logged))) {
      return new SentFields(logged);
    }
    Map<String, Object> property = Json.object(issue.properties().get(PROPERTY));
    var data = new HashMap<>(issue.receiverData());
    if (property.get(LABELS) instanceof String) {
      property.keySet().forEach(key -> data.putIfAbsent(key, Json.text(property, key)));
      return new SentFields(data);
    }
    data.putAll(of(issue, rendered).receiverData());
    if (issue.done()) {
      data.remove(HASH_PREFIX + "priority");
    }
    return new SentFields(data);
  }

  /// The state once Jira has accepted `sent`. Fields that `sent` lacks keep their hash.
  SentFields after(Rendered sent) {
    var data = new HashMap<>(receiverData);
    data.put(LABELS, String.join(" ", sent.labels()));
    sent.fields()
        .forEach((name, value) -> {
          if (!UNHASHED.contains(name)) {
            data.put(HASH_PREFIX + name, hash(value));
          }
        });
    return new SentFields(data);
  }

  boolean has(String name, @Nullable Object value) {
    return hash(value).equals(receiverData.get(HASH_PREFIX + name));
  }

  /// The operations that turn the sent labels into `labels`, and touch no other. The group's label
  /// is always added, because the search needs it even if a person has removed it.
  List<Object> labelEdits(List<String> labels, String groupLabel) {
    List<String> sent = List.of(receiverData.getOrDefault(LABELS, "").split(" "));
    var edits = new ArrayList<Object>();
    for (String label : labels) {
      if (label.equals(groupLabel) || !sent.contains(label)) {
        edits.add(Map.of("add", label));
      }
    }
    for (String label : sent) {
      if (!labels.contains(label)) {
        edits.add(Map.of("remove", label));
      }
    }
    return edits;
  }

  private static String hash(@Nullable Object value) {
    return Sha256.hex(new String(Json.encode(value), UTF_8)).substring(0, HASH_DIGITS);
  }
}
