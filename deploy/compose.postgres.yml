# Two workers on PostgreSQL behind Caddy. See "Containers and systemd" in docs/scaling.en.md.
name: veche

x-environment: &environment
  # These override .env, whose defaults are meant for a run without a container.
  DATA_DIR: /var/lib/veche
  HTTP_HOST: 0.0.0.0
  HTTP_PORT: 8080
  DATABASE_URL: postgresql://veche:${DATABASE_PASSWORD:?add it to .env}@postgres/veche
  SECRET_KEY: ${SECRET_KEY:?add it to .env}
  # Take the client's address from Caddy. Safe only while the workers publish no port.
  FORWARDED_ALLOW_IPS: "*"

x-worker: &worker
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  env_file: .env
  volumes:
    # Shared, so that the daily backups are in one place whichever worker made them.
    - data:/var/lib/veche
    - ./clusters:/etc/veche/clusters:ro
  depends_on:
    postgres:
      condition: service_healthy
  init: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  restart: unless-stopped

services:
  worker1:
    <<: *worker
    environment:
      <<: *environment
      WORKER_URL: http://worker1:8080

  worker2:
    <<: *worker
    environment:
      <<: *environment
      WORKER_URL: http://worker2:8080

  postgres:
    image: docker.io/library/postgres:17
    environment:
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?add it to .env}
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./postgres-init.sql:/docker-entrypoint-initdb.d/veche.sql:ro
    healthcheck:
      # Over TCP, because the temporary server of the first start listens only on a socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=veche]
      interval: 5s
      start_period: 60s
    restart: unless-stopped

  caddy:
    image: docker.io/library/caddy:2
    environment:
      DOMAINS: ${DOMAINS:?add the host names to .env, separated by spaces}
      UPSTREAMS: worker1:8080 worker2:8080
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped

volumes:
  data:
  postgres:
  certificates:
