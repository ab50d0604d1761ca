package tocsin.server.responses;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/// The template data of a group, in Alertmanager's format.
public record TemplateDataResponse(
    String receiver,
    String status,
    List<Alert> alerts,
    @JsonProperty("notification_reason") String reason,
    Map<String, String> groupLabels,
    Map<String, String> commonLabels,
    Map<String, String> commonAnnotations,
    Map<String, String> routeLabels,
    @JsonProperty("externalURL") String externalUrl,
    String groupKey) {
  public record Alert(
      String status,
      Map<String, String> labels,
      Map<String, String> annotations,
      String startsAt,
      String endsAt,
      @JsonProperty("generatorURL") String generatorUrl,
      String fingerprint) {}
}
