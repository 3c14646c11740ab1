# Two servers and one database behind one proxy. See docs/operators/deployment.md.
name: netsplit

x-server: &server
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  restart: unless-stopped
  stop_grace_period: 15s
  environment:
    DATABASE_URL: postgres://netsplit:${POSTGRES_PASSWORD:?Set POSTGRES_PASSWORD in deploy/.env}@database:5432/netsplit
    # The proxy and the other server are in this network, and say for whom they ask.
    TRUSTED_PROXIES: uniquelocal
    OPEN_CLASS_KEY: ${OPEN_CLASS_KEY:?Set OPEN_CLASS_KEY in deploy/.env}
    KEEP_DAYS: ${KEEP_DAYS:-}
    METRICS_TOKEN: ${METRICS_TOKEN:-}
  depends_on:
    database:
      condition: service_healthy

services:
  proxy:
    image: caddy:2
    restart: unless-stopped
    ports: ['80:80', '443:443']
    environment:
      SITE: ${SITE:-http://:80}
      SERVERS: one:2567 two:2567
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    depends_on: [one, two]

  one: *server
  two: *server

  database:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: netsplit
      POSTGRES_DB: netsplit
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?Set POSTGRES_PASSWORD in deploy/.env}
    volumes: ['database:/var/lib/postgresql/data']
    healthcheck:
      test: ['CMD', 'pg_isready', '--username', 'netsplit']
      interval: 2s
      timeout: 2s
      retries: 30

volumes:
  certificates:
  database:
