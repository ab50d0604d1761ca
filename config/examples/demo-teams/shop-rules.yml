# These rules read only the series with team="shop", and their alerts get that label.
groups:
  - name: shop
    interval: 5s
    rules:
      - alert: CheckoutErrors
        expr: http_errors:rate5m / http_requests:rate5m > 0.05
        for: 5s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail'
      - alert: CertificateExpiring
        expr: tls_certificate_remaining_days < 14
        for: 5s
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of {{ $labels.instance }} expires soon'
