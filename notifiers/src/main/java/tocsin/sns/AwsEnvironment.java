package tocsin.sns;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import tocsin.http.FileVersion;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.http.Tls;

/// AWS's environment variables and the locations of its shared files.
record AwsEnvironment(Map<String, String> variables) {
  Optional<String> variable(String name) {
    return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
  }

  /// Trusts the CAs of `AWS_CA_BUNDLE`, unless `tls_config` names its own.
  HttpSettings withCaBundle(HttpSettings http) {
    Tls tls = http.tls();
    Optional<Secret> ca =
        tls.ca().or(() -> variable("AWS_CA_BUNDLE").map(Path::of).map(Secret::in));
    return new HttpSettings(
        http.authorization(),
        new Tls(
            ca,
            tls.certificate(),
            tls.key(),
            tls.serverName(),
            tls.insecureSkipVerify(),
            tls.versions()),
        http.followsRedirects(),
        http.http2(),
        http.proxy(),
        http.headers());
  }

  Path configFile() {
    return file("AWS_CONFIG_FILE", "config");
  }

  Path credentialsFile() {
    return file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
  }

  private Path file(String variable, String name) {
    return variable(variable)
        .map(Path::of)
        .orElseGet(() -> Path.of(variable("HOME").orElse("/"), ".aws", name));
  }

  /// A value that changes when a shared file does.
  String version() {
    return FileVersion.of(configFile()) + FileVersion.of(credentialsFile());
  }
}
