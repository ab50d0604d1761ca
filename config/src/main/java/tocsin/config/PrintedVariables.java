package tocsin.config;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.net.WebUrl;
import tocsin.yaml.YamlNode.Scalar;

/// Decides how a value with environment variables is printed. Any variable may be a secret, so the
/// reference is kept, except where `amtool config routes` needs a valid value to load the output.
final class PrintedVariables {
  private static final Pattern ROUTING =
      Pattern.compile(
          "(routes?|inhibit_rules|(mute_)?time_intervals|templates)\\b.*|receivers\\.(name|labels\\..*)");
  private static final Pattern VALIDATED =
      Pattern.compile(
          "(smtp_)?smarthost|\\w+_file|(\\w+_)?type|m.._version|ca|cert|parse_mode|signature_algorithm|thread_by_date|compression|format|acks");

  /// Mappings whose keys the user chooses.
  private static final Pattern FREE_FORM =
      Pattern.compile(
          "\\.(payload|details|headers|endpoint_params|claims|custom_fields|attributes|metadata|jira_configs\\.fields)\\.");

  private PrintedVariables() {}

  static Scalar choose(Scalar written, Scalar expanded) {
    if (written.equals(expanded) || expanded.text().isEmpty()) {
      return expanded;
    }
    String path = written.path().replaceAll("\\[\\d+]", "");
    String key = path.substring(path.lastIndexOf('.') + 1);
    if (FREE_FORM.matcher(path).find()) {
      return written;
    }
    if (ROUTING.matcher(path).matches()
        || VALIDATED.matcher(key).matches()
        || Shapes.isNumberOrFlag(key)) {
      return expanded;
    }
    return key.endsWith("url")
        ? origin(expanded.text()).map(origin -> written.withText(origin + "/xxxxx")).orElse(written)
        : written;
  }

  private static Optional<String> origin(String text) {
    try {
      URI url = WebUrl.parse(text);
      return WebUrl.host(url)
          .map(_ -> url.getScheme() + "://" + WebUrl.withoutLogin(url).getRawAuthority());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
