# One server with SQLite on Render. See docs/operators/small-server.md.
services:
  - type: web
    name: netsplit
    runtime: docker
    dockerfilePath: deploy/Dockerfile
    # 2 GB of memory. The image collects garbage fully only above 512 MB, which is all that the smaller plans have.
    plan: standard
    healthCheckPath: /readyz
    # A deploy stops the server, which must not happen during a lesson.
    autoDeployTrigger: 'off'
    disk:
      name: data
      mountPath: /data
      sizeGB: 5
    envVars:
      - key: PORT
        value: '2567'
      - key: OPEN_CLASS_KEY
        generateValue: true
      - key: STORAGE_MAX_MB
        value: '1500'
      # A request passes Cloudflare and then Render's private network. These are Cloudflare's IPv4 ranges, from
      # https://www.cloudflare.com/ips-v4. Visitors who come through a range that is missing share their rate limits.
      - key: TRUSTED_PROXIES
        value: >-
          loopback, uniquelocal, 103.21.244.0/22, 103.22.200.0/22, 103.31.4.0/22, 104.16.0.0/13, 104.24.0.0/14,
          108.162.192.0/18, 131.0.72.0/22, 141.101.64.0/18, 162.158.0.0/15, 172.64.0.0/13, 173.245.48.0/20,
          188.114.96.0/20, 190.93.240.0/20, 197.234.240.0/22, 198.41.128.0/17
