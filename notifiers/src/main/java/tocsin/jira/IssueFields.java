package tocsin.jira;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Cut;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.WordingException;

/// Renders the fields of an issue within Jira's rules.
record IssueFields(JiraSettings settings, Renderer render) {
  private static final TextLimit LINE = new TextLimit(255, Unit.UTF16);
  private static final TextLimit DESCRIPTION = new TextLimit(32_767, Unit.UTF16);

  /// The limit of a document includes its JSON structure.
  private static final TextLimit DOCUMENT_TEXT = new TextLimit(32_500, Unit.JSON_BYTES);

  /// The content of an issue.
  ///
  /// @param fields all but the labels; a request removes those that it does not write
  /// @param labels never empty, because the group's label is among them
  record Rendered(Map<String, @Nullable Object> fields, List<String> labels) {}

  /// The content for creating or updating the issue that has `groupLabel`.
  Rendered build(String groupLabel, boolean update) throws WordingException {
    var fields =
        new JsonObject()
            .with("project", Map.of("key", render.exact(settings.project()).strip()))
            .with("issuetype", Map.of("name", render.exact(settings.issueType()).strip()));
    if (!update || settings.summary().updates()) {
      fields.with("summary", LINE.cut(Cut.toOneLine(render.required(settings.summary().field()))));
    }
    if (!update || settings.description().updates()) {
      fields.with("description", description(render.text(settings.description().field())));
    }
    String priority = render.text(settings.priority()).strip();
    if (!priority.isEmpty()) {
      fields.with("priority", Map.of("name", priority));
    }
    settings
        .fields()
        .renderFields(render, Set.of("project", "issuetype", "security"))
        .forEach(fields::with);
    Object labels = fields.map().remove("labels");
    List<?> further = labels instanceof List<?> list ? list : Collections.singletonList(labels);
    return new Rendered(fields.map(), labels(further, groupLabel));
  }

  /// Jira rejects labels that are empty or contain white space.
  ///
  /// @param further the labels in the `fields` setting
  private List<String> labels(List<?> further, String groupLabel) {
    Stream<String> configured =
        Stream.concat(settings.labels().stream().map(render::text), further.stream())
            .map(label -> Cut.toOneLine(Objects.toString(label, "")).strip().replace(' ', '_'))
            .filter(label -> !label.isEmpty())
            .map(LINE::cut);
    return Stream.concat(configured, Stream.of(groupLabel)).distinct().sorted().toList();
  }

  /// API v3 requires Atlassian Document Format. A template can produce a document; other text
  /// becomes a single paragraph.
  private Object description(String text) {
    if (!settings.wantsDocuments()) {
      return render.fit(text, DESCRIPTION);
    }
    Map<String, Object> document = Json.object(text);
    boolean isDocument = Json.text(document, "type").equals("doc");
    if (isDocument && DESCRIPTION.allows(text)) {
      return document;
    }
    String plain = render.fit(isDocument ? textOf(document) : text, DOCUMENT_TEXT);
    Object content = plain.isEmpty() ? List.of() : List.of(Map.of("type", "text", "text", plain));
    return new JsonObject()
        .with("type", "doc")
        .with("version", 1)
        .with("content", List.of(Map.of("type", "paragraph", "content", content)))
        .map();
  }

  private static String textOf(Map<String, Object> node) {
    return node.get("content") instanceof List<?> children
        ? children.stream()
            .map(child -> textOf(Json.object(child)))
            .collect(Collectors.joining("", "", "\n"))
        : Json.text(node, "text");
  }
}
