tls_server_config: {cert_file: a, key_file: a}
http_server_config: {}
rate_limit: {interval: 1s, burst: 1}
bearer_tokens: {a: {token: token-0123456789}}
oidc: {issuer: http://localhost, client_id: a, session_secret: secret-0123456789, group_roles: {a: admin}}
trusted_proxy: {addresses: [127.0.0.1], user_header: a, default_role: viewer}
