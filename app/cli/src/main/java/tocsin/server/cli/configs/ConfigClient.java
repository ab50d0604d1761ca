package tocsin.server.cli.configs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.GroupYaml;
import tocsin.server.configs.Tenant;
import tocsin.server.configs.YamlPrinter;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Calls the configuration API of the server for one tenant.
final class ConfigClient {
  private static final String GROUPS = "/mimir/prometheus/config/v1/rules";

  private final ApiServer server;
  private final Map<String, String> headers;

  /// The flag that names the tenant.
  static final class TenantFlag {
    @Option(
        names = "--tenant",
        paramLabel = "NAME",
        description = "The tenant (default: that of the credential, or the default tenant).")
    @Nullable String name;
  }

  ConfigClient(Globals globals, TenantFlag tenant) {
    this.server = globals.server();
    try {
      // An empty name, as from an unset variable, must not mean the default tenant.
      this.headers =
          tenant.name == null ? Map.of() : Map.of(Tenant.HEADER, Tenant.named(tenant.name).name());
    } catch (ConfigException e) {
      throw new CommandException("--tenant: " + e.reason());
    }
  }

  /// The stored groups in their canonical form.
  SortedMap<GroupName, String> groups() {
    var problems = new Problems();
    var groups = new TreeMap<GroupName, String>();
    for (YamlNode top :
        YamlReader.read("the server's list", call("Get", GROUPS, ""), problems).stream().toList()) {
      Fields namespaces = Fields.of(top, problems);
      for (String namespace : namespaces.keys()) {
        for (YamlNode group : namespaces.items(namespace)) {
          groups.put(
              new GroupName(namespace, Fields.of(group, problems).text("name", "")),
              YamlPrinter.print(GroupYaml.tree(group)));
        }
      }
    }
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    return groups;
  }

  void put(GroupName name, String text) {
    call("Post", GROUPS + segment(name.namespace()), text);
  }

  void delete(GroupName name) {
    call("Delete", GROUPS + segment(name.namespace()) + segment(name.group()), "");
  }

  private static String segment(String name) {
    return "/" + QueryString.encode(name).replace("+", "%20");
  }

  /// Calls a route for versions.
  JsonNode versions(String method, String path, List<Map.Entry<String, String>> parameters) {
    try {
      return Json.MAPPER.readTree(
          call(method, "/api/tocsin/v1/config/" + path + QueryString.of(parameters), ""));
    } catch (JsonProcessingException e) {
      throw new CommandException("the server's response is not JSON: " + e.getOriginalMessage());
    }
  }

  private String call(String method, String path, String body) {
    ApiServer.Response response = server.call(method, path, headers, body);
    if (response.status() / 100 == 2) {
      return response.body();
    }
    String reason = TocsinApi.reason(response.body());
    throw new CommandException(
        "the server answered %d: %s"
            .formatted(
                response.status(),
                reason.equals("404 page not found")
                    ? reason + "; does it run with --web.enable-config-api?"
                    : reason));
  }
}
