package tocsin.http;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.yaml.Fields;

/// Prometheus's `azuread` section: tokens from Microsoft Entra ID for Azure Monitor.
final class AzureAd {
  private static final List<String> METHODS =
      List.of("managed_identity", "workload_identity", "oauth", "sdk");
  private static final String DEFAULT_SCOPE = "/.default";
  private static final String TOKEN_FILE = "/var/run/secrets/azure/tokens/azure-identity-token";
  private static final Map<String, Cloud> CLOUDS =
      Map.of(
          "AzurePublic", new Cloud("https://login.microsoftonline.com", "monitor.azure.com"),
          "AzureGovernment", new Cloud("https://login.microsoftonline.us", "monitor.azure.us"),
          "AzureChina", new Cloud("https://login.chinacloudapi.cn", "monitor.azure.cn"));

  private record Cloud(String authority, String monitor) {}

  /// Without a secret and a token file, it is a managed identity.
  private record Identity(
      String tenant, String client, Optional<Secret> secret, Optional<Secret> token) {}

  /// @param fromEnvironment whether variables complete the identity, as in Azure's SDKs
  private record Signer(String authority, String scope, Identity identity, boolean fromEnvironment)
      implements RequestSigner {
    @Override
    public Session open(HttpSender credentials, Network.Rules rules) {
      Map<String, String> variables = new HashMap<>(rules.environment());
      variables.values().removeIf(String::isEmpty);
      Identity chosen = fromEnvironment ? ofEnvironment(identity.tenant(), variables) : identity;
      return new CloudTokens(
          "azuread",
          rules.clock(),
          () ->
              chosen.secret().isEmpty() && chosen.token().isEmpty()
                  ? managed(chosen.client(), variables)
                  : exchange(chosen, credentials, variables));
    }

    private String exchange(Identity as, HttpSender sender, Map<String, String> variables)
        throws IOException, InterruptedException {
      String secret = as.secret().or(as::token).orElseThrow().reveal();
      var form =
          new TreeMap<>(
              Map.of("grant_type", "client_credentials", "client_id", as.client(), "scope", scope));
      if (as.secret().isPresent()) {
        form.put("client_secret", secret);
      } else {
        form.put("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
        form.put("client_assertion", secret);
      }
      String host =
          variables.getOrDefault("AZURE_AUTHORITY_HOST", authority).replaceFirst("/$", "");
      return CloudTokens.post(
          sender,
          host + "/" + OAuth2Tokens.encoded(as.tenant()) + "/oauth2/v2.0/token",
          form,
          secret);
    }

    /// App Service and Container Apps name an endpoint of their own.
    private String managed(String client, Map<String, String> variables) throws IOException {
      String resource =
          scope.endsWith(DEFAULT_SCOPE)
              ? scope.substring(0, scope.length() - DEFAULT_SCOPE.length())
              : scope;
      String query =
          "&resource="
              + OAuth2Tokens.encoded(resource)
              + (client.isEmpty() ? "" : "&client_id=" + OAuth2Tokens.encoded(client));
      String endpoint = variables.get("IDENTITY_ENDPOINT");
      String header = variables.get("IDENTITY_HEADER");
      if (endpoint != null && header != null) {
        return CloudTokens.fromMetadataServer(
            endpoint + "?api-version=2019-08-01" + query, "X-IDENTITY-HEADER", header);
      }
      String host =
          variables.getOrDefault("AZURE_POD_IDENTITY_AUTHORITY_HOST", "http://169.254.169.254");
      return CloudTokens.fromMetadataServer(
          host + "/metadata/identity/oauth2/token?api-version=2018-02-01" + query,
          "Metadata",
          "true");
    }
  }

  private AzureAd() {}

  static RequestSigner read(Fields fields, Path folder, boolean writes) {
    Cloud cloud = CLOUDS.get(fields.text("cloud", "AzurePublic"));
    if (cloud == null) {
      fields.problem("cloud", "expected AzurePublic, AzureGovernment or AzureChina");
      cloud = new Cloud("", "");
    }
    String audience =
        writes ? "https://" + cloud.monitor() + "/" : "https://prometheus." + cloud.monitor();
    String scope = fields.text("scope", audience + DEFAULT_SCOPE);
    List<String> methods = METHODS.stream().filter(fields::has).toList();
    if (methods.size() != 1) {
      fields.problem("cloud", "expected exactly one of " + String.join(", ", METHODS));
    }
    var identity = new Identity("", "", Optional.empty(), Optional.empty());
    for (String method : methods) {
      identity =
          fields.fields(method).map(section -> identity(method, section, folder)).orElse(identity);
    }
    fields.done("azuread");
    return new Signer(cloud.authority(), scope, identity, methods.contains("sdk"));
  }

  private static Identity identity(String method, Fields fields, Path folder) {
    Identity identity =
        switch (method) {
          case "managed_identity" ->
              new Identity("", fields.text("client_id", ""), Optional.empty(), Optional.empty());
          case "sdk" ->
              new Identity(fields.text("tenant_id", ""), "", Optional.empty(), Optional.empty());
          case "oauth" ->
              new Identity(
                  required(fields, "tenant_id"),
                  required(fields, "client_id"),
                  Optional.of(Secret.of(required(fields, "client_secret"))),
                  Optional.empty());
          default ->
              new Identity(
                  required(fields, "tenant_id"),
                  required(fields, "client_id"),
                  Optional.empty(),
                  Optional.of(
                      Secret.in(folder.resolve(fields.text("token_file_path", TOKEN_FILE)))));
        };
    fields.done(method);
    return identity;
  }

  private static String required(Fields fields, String key) {
    String text = fields.text(key, "");
    if (text.isEmpty()) {
      fields.problem(key, "expected \"" + key + "\"");
    }
    return text;
  }

  private static Identity ofEnvironment(String tenant, Map<String, String> variables) {
    return new Identity(
        tenant.isEmpty() ? variables.getOrDefault("AZURE_TENANT_ID", "") : tenant,
        variables.getOrDefault("AZURE_CLIENT_ID", ""),
        Optional.ofNullable(variables.get("AZURE_CLIENT_SECRET")).map(Secret::of),
        Optional.ofNullable(variables.get("AZURE_FEDERATED_TOKEN_FILE"))
            .map(Path::of)
            .map(Secret::in));
  }
}
