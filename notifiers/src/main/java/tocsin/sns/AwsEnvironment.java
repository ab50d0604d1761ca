package tocsin.sns;

import tocsin.http.FileVersion;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// AWS's environment variables and the locations of its shared files.
record AwsEnvironment(Map<String, String> variables) {
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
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
