authorization: {credentials: a}
tls_config: {}
