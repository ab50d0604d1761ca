package tocsin.config.prometheus;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.http.HttpConfigReader;
import tocsin.yaml.Fields;

/// The directory of the file being checked, and the depth of the check.
///
/// @param folder the base of relative paths
/// @param warnings collects warnings
record FileContext(Path folder, PrometheusFile.Depth depth, List<String> warnings) {
  /// A wildcard is allowed only in the last path element.
  private static final Pattern GLOB = Pattern.compile("[^*]*(\\*[^/]*)?");

  static boolean isGlob(String path) {
    return GLOB.matcher(path).matches();
  }

  /// The context of an included file.
  FileContext in(Path file) {
    Path parent = file.getParent();
    return new FileContext(parent == null ? Path.of("") : parent, depth, warnings);
  }

  Path resolve(String path) {
    return folder.resolve(path).normalize();
  }

  boolean looksAtFiles() {
    return depth == PrometheusFile.Depth.FILES;
  }

  /// Checks inlined HTTP client settings.
  void checkHttp(Fields fields) {
    new HttpConfigReader(folder).amongOthers(fields);
  }

  /// Also checks that the credential files exist.
  void checkHttpAndFiles(Fields fields) {
    checkHttp(fields);
    if (looksAtFiles()) {
      fields.fields("authorization").ifPresent(each -> exists(each, "credentials_file"));
      exists(fields, "bearer_token_file");
      fields
          .fields("tls_config")
          .ifPresent(tls -> {
            exists(tls, "cert_file");
            exists(tls, "key_file");
          });
    }
  }

  private void exists(Fields fields, String key) {
    fields
        .text(key)
        .filter(path -> !path.isEmpty() && !Files.exists(resolve(path)))
        .ifPresent(path -> fields.problem(key, "\"" + resolve(path) + "\" does not exist"));
  }
}
