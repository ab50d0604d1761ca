package tocsin.sns;

import java.util.Map;
import java.util.Optional;
import tocsin.http.Secret;
import tocsin.yaml.Fields;

/// The `sigv4` section. Absent strings are empty.
///
/// @param fips whether to use the FIPS endpoint of STS
record SigV4Settings(
    String region,
    String accessKey,
    Optional<Secret> secretKey,
    String profile,
    String roleArn,
    String externalId,
    String sessionName,
    Map<String, String> tags,
    boolean fips) {
  /// Reads the remaining keys of the section.
  static SigV4Settings read(Fields fields, Optional<Secret> secretKey) {
    var sigv4 =
        new SigV4Settings(
            fields.text("region", ""),
            fields.text("access_key", ""),
            secretKey,
            fields.text("profile", ""),
            fields.text("role_arn", ""),
            fields.text("external_id", ""),
            fields.text("session_name", ""),
            fields.textMap("tags"),
            fields.bool("use_fips_sts_endpoint").orElse(false));
    if (sigv4.accessKey().isEmpty() != secretKey.isEmpty()) {
      fields.problem(
          "access_key",
          "must provide a AWS SigV4 Access key and Secret Key if credentials are"
              + " specified in the SigV4 config");
    }
    sigv4.checkSession(fields);
    fields.done("sigv4");
    return sigv4;
  }

  /// STS would refuse these only when the first request is signed.
  private void checkSession(Fields fields) {
    requireRole(fields, "external_id", !externalId.isEmpty());
    requireRole(fields, "session_name", !sessionName.isEmpty());
    requireRole(fields, "tags", !tags.isEmpty());
    if (!sessionName.matches("|[\\w+=,.@-]{2,64}")) {
      fields.problem("session_name", "expected 2 to 64 letters, digits or any of _+=,.@-");
    }
    tags.forEach((key, value) -> {
      if (key.isEmpty() || key.length() > 128 || value.length() > 256) {
        fields.problem("tags", "expected keys of 1 to 128 characters, and values of at most 256");
      }
    });
  }

  private void requireRole(Fields fields, String key, boolean isSet) {
    if (isSet && roleArn.isEmpty()) {
      fields.problem(key, key + " can only be used with role_arn");
    }
  }
}
