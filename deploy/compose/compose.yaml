# A node exporter, Prometheus, Tocsin and a mail catcher. See docs/guides/switch-compose.md.
#   docker compose up --build --detach
# Nothing has a login, so the ports are open only to this machine.
name: tocsin

services:
  tocsin:
    build: {context: ../.., dockerfile: deploy/Dockerfile}
    command:
      - --config.file=/etc/tocsin/alertmanager.yml
      - --storage.path=/data
      - --cluster.peer-name=tocsin
      - --cluster.listen-address=
      - --prometheus.url=http://prometheus:9090
      - --web.external-url=http://localhost:9093
    volumes:
      - ./tocsin:/etc/tocsin:ro
      - tocsin-data:/data
    ports: ["127.0.0.1:9093:9093"]
    # The heap gets half of it.
    mem_limit: 512m
    stop_grace_period: 60s
    restart: unless-stopped

  prometheus:
    image: prom/prometheus:v3.5.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --web.external-url=http://localhost:9090
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus
    ports: ["127.0.0.1:9090:9090"]
    restart: unless-stopped

  node-exporter:
    image: prom/node-exporter:v1.9.1
    restart: unless-stopped

  mail:
    image: axllent/mailpit:v1.30.1
    ports: ["127.0.0.1:8025:8025"]
    restart: unless-stopped

volumes:
  tocsin-data:
  prometheus-data:
