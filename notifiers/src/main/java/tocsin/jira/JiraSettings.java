package tocsin.jira;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.integration.MessageField;
import tocsin.integration.Structured;
import tocsin.net.WebUrl;

/// One item of `jira_configs`.
record JiraSettings(
    URI api,
    Flavour flavour,
    String project,
    String issueType,
    Text summary,
    Text description,
    List<String> labels,
    MessageField priority,
    Transitions transitions,
    Structured fields) {
  /// Scoped tokens reach Jira Cloud only through a gateway, as `api.atlassian.com/ex/jira/ID`.
  private static final Pattern GATEWAY = Pattern.compile("/ex/jira/[^/]+/rest/");

  /// Copies the labels.
  JiraSettings {
    labels = List.copyOf(labels);
  }

  /// The summary or description.
  ///
  /// @param updates whether it is also written to an existing issue
  record Text(MessageField field, boolean updates) {}

  /// Workflow settings.
  ///
  /// @param reopen the transition that reopens an issue; empty for none
  /// @param resolve the transition that resolves an issue; empty for none
  /// @param wontFix issues with this resolution are ignored
  /// @param reopenDuration how long after its resolution an issue can be reopened
  record Transitions(String reopen, String resolve, String wontFix, Duration reopenDuration) {}

  /// The value of `api_type`.
  enum Flavour {
    /// Detected from the URL.
    AUTO,
    /// Jira Cloud.
    CLOUD,
    /// Jira Data Center.
    DATACENTER
  }

  boolean isCloud() {
    return switch (flavour) {
      case CLOUD -> true;
      case DATACENTER -> false;
      case AUTO ->
          WebUrl.host(api).orElse("").endsWith("atlassian.net")
              || GATEWAY.matcher(api.getPath()).find();
    };
  }

  /// Whether descriptions use Atlassian Document Format.
  boolean wantsDocuments() {
    return api.getPath().replaceAll("/+$", "").endsWith("/3");
  }
}
