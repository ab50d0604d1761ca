package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Optional;

/// Finds the Secrets and ConfigMaps that objects refer to.
@FunctionalInterface
interface References {
  /// For a check without them. The conversion then makes values up.
  References NOT_READ = (_, _, _) -> Optional.empty();

  /// A whole object; empty if it does not exist.
  ///
  /// @param kind `Secret` or `ConfigMap`
  Optional<JsonNode> find(String kind, String namespace, String name) throws IOException;
}
