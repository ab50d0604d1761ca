package tocsin.jira;

import java.util.Map;
import java.util.Optional;
import tocsin.integration.Json;
import tocsin.integration.Urls;

/// An issue as a response shows it.
///
/// @param done whether its status is in the category "done"
record Issue(String id, String key, boolean done, Map<String, Object> properties) {
  private static final String ID = "issueId";
  private static final String KEY = "issueKey";

  static Issue of(Map<String, Object> json) {
    Map<String, Object> status = Json.object(Json.object(json.get("fields")).get("status"));
    return new Issue(
        Json.text(json, "id"),
        Json.text(json, "key"),
        Json.text(Json.object(status.get("statusCategory")), "key").equals("done"),
        Json.object(json.get("properties")));
  }

  /// The issue of the group's last notification. Its status is not kept.
  static Optional<Issue> remembered(Map<String, String> receiverData) {
    return Optional.ofNullable(receiverData.get(KEY))
        .map(key -> new Issue(receiverData.getOrDefault(ID, ""), key, false, Map.of()));
  }

  Map<String, String> receiverData() {
    return key.isEmpty() ? Map.of() : Map.of(ID, id, KEY, key);
  }

  boolean isSame(Optional<Issue> other) {
    return other.filter(known -> known.key().equals(key)).isPresent();
  }

  String path() {
    return "/issue/" + Urls.segment(key);
  }
}
