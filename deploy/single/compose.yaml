# One server with SQLite behind a proxy for HTTPS. See docs/operators/small-server.md.
# The name differs from that of ../compose.yaml, so that the two never share containers or volumes.
name: netsplit-single

services:
  proxy:
    image: caddy:2
    restart: unless-stopped
    ports: ['80:80', '443:443']
    environment:
      SITE: ${SITE:?Set SITE in deploy/single/.env}
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    depends_on: [server]

  server:
    build:
      context: ../..
      dockerfile: deploy/Dockerfile
    restart: unless-stopped
    stop_grace_period: 15s
    environment:
      # No port is published, so only the proxy can connect.
      TRUSTED_PROXIES: uniquelocal
      OPEN_CLASS_KEY: ${OPEN_CLASS_KEY:?Set OPEN_CLASS_KEY in deploy/single/.env}
      KEEP_DAYS: ${KEEP_DAYS:-}
      STORAGE_MAX_MB: ${STORAGE_MAX_MB:-}
      METRICS_TOKEN: ${METRICS_TOKEN:-}
    volumes: ['data:/data']
    # By default Docker keeps a log for ever, until the disk is full.
    logging: { driver: local }

volumes:
  certificates:
  data:
