package tocsin.sns;

import tocsin.http.Secret;
import tocsin.yaml.Fields;

import java.util.Optional;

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
                        fields.bool("use_fips_sts_endpoint").orElse(false));
        if (sigv4.accessKey().isEmpty() != secretKey.isEmpty()) {
            fields.problem(
                    "access_key",
                    "must provide a AWS SigV4 Access key and Secret Key if credentials are"
                            + " specified in the SigV4 config");
        }
        if (!sigv4.externalId().isEmpty() && sigv4.roleArn().isEmpty()) {
            fields.problem("external_id", "external_id can only be used with role_arn");
        }
        fields.done("sigv4");
        return sigv4;
    }
}
