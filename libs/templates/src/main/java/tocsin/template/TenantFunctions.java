package tocsin.template;

import java.util.Map;
import tocsin.gotemplate.Escapes;
import tocsin.gotemplate.TextFunctions;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.JsonText;
import tocsin.gotemplate.value.Value;

/// The functions that Mimir adds to the templates of a tenant.
final class TenantFunctions {
  private static final String QUERY = "g0.expr=";

  private TenantFunctions() {}

  static Map<String, GoFunction> of(String tenant) {
    GoType text = GoType.STRING;
    return Map.of(
        "tenantID", GoFunction.of(_ -> Value.of(tenant)),
        "grafanaExploreURL",
            GoFunction.of(TenantFunctions::exploreUrl, text, text, text, text, text),
        "queryFromGeneratorURL", TextFunctions.of(TenantFunctions::query));
  }

  /// The arguments are Grafana's URL, the data source, the start, the end and the query.
  private static Value exploreUrl(Value[] args) throws FunctionException {
    String state =
        """
        {"range":{"from":%s,"to":%s},"queries":[{"datasource":{"type":"prometheus","uid":%s},\
        "expr":%s,"instant":false,"range":true,"refId":"A"}]}\
        """
            .formatted(
                JsonText.of(args[2]),
                JsonText.of(args[3]),
                JsonText.of(args[1]),
                JsonText.of(args[4]));
    return Value.of(TextFunctions.text(args[0]) + "/explore?left=" + Escapes.urlQuery(state));
  }

  private static String query(String url) throws FunctionException {
    String parameters = url.substring(url.indexOf('?') + 1).split("#", -1)[0];
    for (String parameter : parameters.split("&", -1)) {
      if (parameter.startsWith(QUERY)) {
        return UrlText.queryUnescape(parameter.substring(QUERY.length()));
      }
    }
    throw new FunctionException("the generator URL has no parameter g0.expr");
  }
}
