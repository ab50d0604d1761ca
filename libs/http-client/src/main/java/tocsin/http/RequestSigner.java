package tocsin.http;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import tocsin.yaml.Fields;

/// Authenticates requests with a cloud provider's identity. An implementation is a value, so that a
/// reload can tell whether it has changed.
public interface RequestSigner {
  /// Reads Prometheus's `azuread` section.
  ///
  /// @param folder the base of relative paths
  /// @param writes whether it is for ingestion, whose tokens have another audience than queries'
  static RequestSigner azureAd(Fields fields, Path folder, boolean writes) {
    return AzureAd.read(fields, folder, writes);
  }

  /// Reads Prometheus's `google_iam` section.
  ///
  /// @param folder the base of relative paths
  /// @param writes whether its tokens permit writing, or reading
  static RequestSigner googleIam(Fields fields, Path folder, boolean writes) {
    return GoogleIam.read(fields, folder, writes);
  }

  /// Prepares to sign the requests of one sender. It does not block.
  ///
  /// @param credentials sends requests for credentials, through the sender's proxy
  Session open(HttpSender credentials, Network.Rules rules);

  /// Caches credentials. Thread-safe.
  @FunctionalInterface
  interface Session {
    /// The headers to add to a request. Blocks while credentials are fetched.
    Map<String, String> headers(HttpSender.Request request)
        throws IOException, InterruptedException;
  }
}
