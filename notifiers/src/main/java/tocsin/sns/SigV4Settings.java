package tocsin.sns;

import tocsin.http.Secret;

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
        boolean fips) {}
