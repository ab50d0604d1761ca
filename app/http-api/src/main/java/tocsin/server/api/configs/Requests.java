package tocsin.server.api.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Tenant;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;

/// What the resources of this package share: the tenant, the author and YAML responses.
final class Requests {
  private Requests() {}

  static Tenant tenant(ConfigService configs, HttpHeaders headers) {
    List<String> named =
        MimirMount.tenants(headers.getRequestHeaders().getOrDefault(Tenant.HEADER, List.of()));
    if (named.size() > 1) {
      throw ConfigException.invalid(
          "this route needs one tenant in " + Tenant.HEADER + ", not several");
    }
    return configs.tenant(RequestScope.current(), named.isEmpty() ? "" : named.getFirst());
  }

  static ConfigService.Edit edit() {
    return new ConfigService.Edit(
        Caller.current().name(), Optional.empty(), Caller.current()::mayRead);
  }

  static Response yaml(String text) {
    return Response.ok(text.getBytes(UTF_8), "application/yaml")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .header("X-Content-Type-Options", "nosniff")
        .build();
  }
}
