package tocsin.jepsen.oracle;

/// The rules that both Tocsin and the oracle evaluate: one group for each service, so that every
/// member owns some.
final class OracleRules {
    private OracleRules() {}

    static String text() {
        var rules = new StringBuilder("groups:\n");
        for (int i = 0; i < Exporter.SERVICES; i++) {
            rules.append(
                    """
                    - name: service-%1$d
                      interval: 1s
                      rules:
                      - {record: 'service:errors:rate', expr: 'sum by (service) (rate(errors_total{service="%1$d"}[10s]))'}
                      - {alert: Down%1$d, expr: 'service_up{service="%1$d"} == 0', for: 5s}
                      - {alert: Errors%1$d, expr: 'service:errors:rate{service="%1$d"} > 0'}
                      - {alert: Absent%1$d, expr: 'absent(heartbeat{service="%1$d"})'}
                      - {alert: Busy%1$d, expr: 'rate(requests_total{service="%1$d"}[10s]) > 0'}
                      - {alert: Pending%1$d, expr: 'rate(requests_total{service="%1$d"}[10s]) > 0', for: 1d}
                      - {alert: EverDown%1$d, expr: 'min_over_time(service_up{service="%1$d"}[1d]) == 0'}
                      - {alert: Doubled%1$d, expr: 'count(service_up{service="%1$d"}) > 1'}
                      - {alert: NoData%1$d, expr: 'absent_over_time(service_up{service="%1$d"}[10s])'}
                    """
                            .formatted(i));
        }
        return rules.toString();
    }
}
