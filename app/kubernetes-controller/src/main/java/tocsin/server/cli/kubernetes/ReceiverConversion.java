package tocsin.server.cli.kubernetes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Converts a receiver of an `AlertmanagerConfig`. A field keeps its value and gets its name in
/// snake case, unless a table here lists it as `parent.field`. The server validates the result.
record ReceiverConversion(ReferencedValues values) {
  private static final List<String> KINDS =
      List.of(
          "discord",
          "email",
          "msteams",
          "msteamsv2",
          "opsgenie",
          "pagerduty",
          "pushover",
          "rocketchat",
          "slack",
          "sns",
          "telegram",
          "victorops",
          "webex",
          "webhook",
          "wechat");

  private static final Set<String> SECRETS =
      Set.of(
          "authorization.credentials",
          "basicAuth.password",
          "basicAuth.username",
          "discordConfigs.apiURL",
          "emailConfigs.authPassword",
          "emailConfigs.authSecret",
          "httpConfig.bearerTokenSecret",
          "msteamsConfigs.webhookUrl",
          "msteamsv2Configs.webhookURL",
          "oauth2.clientSecret",
          "opsgenieConfigs.apiKey",
          "pagerdutyConfigs.routingKey",
          "pagerdutyConfigs.serviceKey",
          "pushoverConfigs.token",
          "pushoverConfigs.userKey",
          "rocketchatConfigs.token",
          "rocketchatConfigs.tokenID",
          "sigv4.accessKey",
          "sigv4.secretKey",
          "slackConfigs.apiURL",
          "telegramConfigs.botToken",
          "tlsConfig.keySecret",
          "victoropsConfigs.apiKey",
          "webhookConfigs.urlSecret",
          "wechatConfigs.apiSecret");

  private static final Set<String> SECRETS_OR_MAPS =
      Set.of("oauth2.clientId", "tlsConfig.ca", "tlsConfig.cert");

  /// Lists of `{key, value}`.
  private static final Set<String> PAIRS =
      Set.of(
          "emailConfigs.headers",
          "opsgenieConfigs.details",
          "pagerdutyConfigs.details",
          "victoropsConfigs.customFields");

  /// Mappings whose keys the author chooses.
  private static final Set<String> MAPS = Set.of("oauth2.endpointParams", "snsConfigs.attributes");

  /// An empty text turns the default off.
  private static final Set<String> MAY_BE_EMPTY = Set.of("emailConfigs.html", "emailConfigs.text");

  private static final Map<String, String> RENAMED =
      Map.of(
          "discordConfigs.apiURL", "webhook_url",
          "httpConfig.bearerTokenSecret", "bearer_token",
          "pagerDutyLinkConfigs.alt", "text",
          "pagerdutyConfigs.pagerDutyImageConfigs", "images",
          "pagerdutyConfigs.pagerDutyLinkConfigs", "links",
          "tlsConfig.keySecret", "key",
          "webhookConfigs.urlSecret", "url");

  /// The field that wins if both are set.
  private static final Map<String, String> OVERRIDDEN_BY =
      Map.of("httpConfig.proxyUrl", "proxyURL", "webhookConfigs.url", "urlSecret");

  private static final Map<String, String> PEM_BLOCKS =
      Map.of("ca", "CERTIFICATE", "cert", "CERTIFICATE", "key", "PRIVATE KEY");

  Converted convert(Field receiver) {
    var entries = new LinkedHashMap<String, Converted>();
    String[] keys =
        Stream.concat(Stream.of("name"), KINDS.stream().map(kind -> kind + "Configs"))
            .toArray(String[]::new);
    receiver
        .known(keys)
        .forEach((key, field) ->
            entries.put(
                Converted.snakeCase(key),
                key.equals("name")
                    ? Converted.copy(field)
                    : Converted.each(field, item -> mapping(key, item))));
    return new Converted.Mapping(receiver, entries);
  }

  private Converted mapping(String parent, Field mapping) {
    var entries = new LinkedHashMap<String, Converted>();
    for (var entry : mapping.entries().entrySet()) {
      String name = entry.getKey();
      Field field = entry.getValue();
      String place = parent + "." + name;
      String key = RENAMED.getOrDefault(place, Converted.snakeCase(name));
      if (!name.matches("[a-z][A-Za-z0-9]*")) {
        field.error("unknown field; the fields of an object are in camel case");
      } else if (SECRETS_OR_MAPS.contains(place)) {
        values.secretOrMap(field).ifPresent(value -> entries.put(key, value));
      } else if (isSet(place, field, mapping)) {
        entries.put(key, trimmed(key, value(place, name, field)));
      }
    }
    if (parent.equals("tlsConfig") && values.areMadeUp()) {
      entries.keySet().removeAll(PEM_BLOCKS.keySet());
    } else if (parent.equals("tlsConfig")) {
      checkPem(entries);
    }
    return new Converted.Mapping(mapping, entries);
  }

  /// Only a running server loads TLS material, so this is what a check of manifests finds.
  private static void checkPem(Map<String, Converted> tls) {
    tls.forEach((key, value) -> {
      String block = PEM_BLOCKS.get(key);
      if (block != null
          && value instanceof Converted.Scalar pem
          && !pem.text().isEmpty()
          && !pem.text().contains(block + "-----")) {
        pem.origin().error("expected a " + block + " block in PEM format");
      }
    });
  }

  private static boolean isSet(String place, Field field, Field parent) {
    String winner = OVERRIDDEN_BY.get(place);
    return (winner == null || parent.get(winner).isAbsent())
        && (!field.isAbsent() || (MAY_BE_EMPTY.contains(place) && field.value().isTextual()));
  }

  private Converted value(String place, String name, Field field) {
    if (SECRETS.contains(place)) {
      return values.secret(field);
    }
    if (PAIRS.contains(place)) {
      return Converted.pairs(field);
    }
    var entries = new LinkedHashMap<String, Converted>();
    if (MAPS.contains(place)) {
      field.entries().forEach((key, value) -> entries.put(key, Converted.copy(value)));
    } else if (name.equals("proxyConnectHeader")) {
      field
          .entries()
          .forEach((key, list) -> entries.put(key, Converted.each(list, values::secret)));
    } else if (place.equals("emailConfigs.threading")) {
      var _ = field.known("threadByDate");
      Field byDate = field.get("threadByDate");
      entries.put("enabled", new Converted.Scalar(field, "true", false, false));
      entries.put(
          "thread_by_date", Converted.text(byDate, byDate.requiredText().toLowerCase(Locale.ROOT)));
    } else {
      return plain(name, field);
    }
    return new Converted.Mapping(field, entries);
  }

  private Converted plain(String name, Field field) {
    if (field.value().isArray()) {
      return Converted.each(field, item -> plain(name, item));
    }
    return field.value().isObject() ? mapping(name, field) : Converted.copy(field);
  }

  /// A Secret that was made from a file often ends with a line break.
  private static Converted trimmed(String key, Converted value) {
    return key.endsWith("url") && value instanceof Converted.Scalar url
        ? new Converted.Scalar(url.origin(), url.text().strip(), url.quoted(), url.secret())
        : value;
  }
}
