package tocsin.sns;

import java.util.HashMap;
import java.util.Optional;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.http.RequestSigner;
import tocsin.http.Secret;
import tocsin.yaml.Fields;

/// Prometheus's `sigv4` section: signatures for Amazon Managed Service for Prometheus. Credentials
/// are found as for SNS.
public final class SigV4 {
  private record Signer(SigV4Settings settings, String service) implements RequestSigner {
    @Override
    public Session open(HttpSender credentials, Network.Rules rules) {
      var signers =
          new RotatingSigner(settings, new AwsEnvironment(rules.environment()), credentials);
      return request -> {
        var added =
            new HashMap<>(
                signers.current().sign(request, service, rules.clock().instant()).headers());
        added.keySet().removeAll(request.headers().keySet());
        return added;
      };
    }
  }

  private SigV4() {}

  /// Reads the section.
  public static RequestSigner read(Fields fields) {
    String service = fields.text("service_name", "aps");
    Optional<Secret> key =
        fields.text("secret_key").filter(text -> !text.isEmpty()).map(Secret::of);
    return new Signer(SigV4Settings.read(fields, key), service);
  }
}
