http_server_config:
  headers:
    Content-Security-Policy: default-src 'self'
    Strict-Transport-Security: max-age=1
    X-Content-Type-Options: nosniff
    X-Frame-Options: deny
    X-XSS-Protection: "0"
bearer_tokens:
  scenario: {token: token-of-web.yml, role: admin}
oidc:
  issuer: http://RECEIVER/issuer
  client_id: tocsin
  session_secret: session-0123456789
  default_role: viewer
