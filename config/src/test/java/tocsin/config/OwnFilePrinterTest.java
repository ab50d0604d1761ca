package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OwnFilePrinterTest {
  @Test
  void settingsKeepTheirOrderAndNames() {
    String file =
        """
        evaluation:
          interval: 30s
          quarantine: true
        external_labels:
          token: "1"
        on_call:
          heartbeats:
            db.backup:
              timeout: 1d
              token_file: backup.token
        """;
    assertThat(OwnFilePrinter.print(file)).isEqualTo(file);
    assertThat(OwnFilePrinter.print("# nothing yet")).isEmpty();
  }

  @Test
  void noSecretIsPrinted() {
    String file =
        """
        # the old password was LEAK
        storages:
          - name: mimir
            query:
              urls: ['https://LEAK:LEAK@mimir:9009/LEAK', 'http://b?LEAK', 'http://a:1/LEAK@LEAK']
              a_future_key: {name: LEAK}
              sigv4: {region: eu-west-1, access_key: LEAK, secret_key: LEAK, external_id: LEAK}
              azuread: {oauth: {client_secret: LEAK}}
              http_config: &http
                basic_auth: {username: LEAK, password: LEAK}
                authorization: {credentials: LEAK}
                bearer_token: LEAK
                tls_config: {key: LEAK}
                proxy_url: socks5://a:LEAK@proxy
                proxy_connect_header: {name: [LEAK]}
                http_headers: {name: {values: [LEAK]}}
                oauth2: {client_secret: LEAK, endpoint_params: {type: LEAK}}
        alerting: {alertmanagers: [*http]}
        mustache: [{receiver: a, fields: {url: 'https://LEAK'}}]
        on_call:
          heartbeats: {labels: {token: LEAK}, NAME.labels: {token: LEAK}}
          schedules:
            notices: {export_token: LEAK, calendar: {url: 'https://LEAK', http_config: *http}}
        """;
    assertThat(OwnFilePrinter.print(file))
        .doesNotContain("LEAK")
        .contains("https://mimir:9009/xxxxx", "region: eu-west-1", "password: <secret>");
  }
}
