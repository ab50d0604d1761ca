package tocsin.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.alert.PhoneNumbers;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.integration.Json;
import tocsin.integration.SendResults;
import tocsin.integration.Urls;
import tocsin.notify.SendResult;

/// The requests of one Twilio account.
///
/// @param user the SID of the account or of an API key
/// @param password the account's token, or that key's secret
record TwilioApi(HttpSender sender, URI url, String account, String user, Secret password) {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(10);

  /// What to do about the error codes that a new account meets.
  private static final Map<String, String> ADVICE =
      Map.of(
          "20003", "check account_sid and auth_token, or the API key",
          "21211", "check the number in to",
          "21215", "allow calls to this country in Twilio's geographic permissions",
          "21408", "allow SMS to this country in Twilio's geographic permissions",
          "21219", "a trial account reaches only verified numbers",
          "21610", "the recipient has unsubscribed, and must text START to the sender",
          "30034", "register the sender for A2P 10DLC");

  HttpResponse create(String resource, Map<String, String> form)
      throws IOException, InterruptedException {
    return sender.send(request("POST", resource, Urls.form(new TreeMap<>(form)), Duration.ZERO));
  }

  HttpResponse get(String resource, String id) throws IOException, InterruptedException {
    return sender.send(request("GET", resource + "/" + Urls.segment(id), "", POLL_TIMEOUT));
  }

  private HttpSender.Request request(String method, String path, String form, Duration timeout)
      throws IOException {
    var headers = new HashMap<>(Map.of("Authorization", "Basic " + login()));
    if (!form.isEmpty()) {
      headers.put("Content-Type", "application/x-www-form-urlencoded");
    }
    return new HttpSender.Request(
        method,
        Urls.below(url, "2010-04-01/Accounts/" + account + "/" + path + ".json"),
        form.getBytes(UTF_8),
        headers,
        timeout);
  }

  private String login() throws IOException {
    return Base64.getEncoder().encodeToString((user + ":" + password.reveal()).getBytes(UTF_8));
  }

  /// Classifies an error by its status. Twilio uses 429 and 5xx for all that can be retried.
  SendResult failure(HttpResponse response) throws IOException {
    Map<String, Object> error = Json.object(response.body());
    String code = code(error, "code");
    String message = code.isEmpty() ? response.body() : Json.text(error, "message");
    String safe =
        PhoneNumbers.hide(new Redaction(List.of(Secret.of(login()), password)).of(message));
    return SendResults.judge(
        response, code.isEmpty() ? safe : safe + " (" + describe(code) + ")", "");
  }

  /// An error code; empty if the field has none.
  static String code(Map<String, Object> object, String field) {
    String code = String.valueOf(object.get(field));
    return code.matches("\\d{1,9}") ? code : "";
  }

  static String describe(String code) {
    return "error " + code + (ADVICE.containsKey(code) ? ": " + ADVICE.get(code) : "");
  }
}
