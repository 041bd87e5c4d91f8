# The bot and its standby on PostgreSQL behind Caddy. See "Containers" in docs/scaling.en.md.
name: veche

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

x-worker: &worker
  # Built from this clone, unless VECHE_IMAGE names an image built elsewhere.
  image: ${VECHE_IMAGE:-}
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  # A value here overrides the one that `init` has stored in the volume `settings`.
  env_file:
    - path: ../.env
      required: false
  environment:
    # These override .env, whose values would lead out of the volume or away from Caddy.
    DATA_DIR: /var/lib/veche
    HTTP_HOST: 0.0.0.0
    HTTP_PORT: 8080
    DATABASE_URL: postgresql://veche:${DATABASE_PASSWORD:?add it to deploy/.env}@postgres/veche
    # Take the client's address from Caddy. Safe only while these services publish no port.
    FORWARDED_ALLOW_IPS: "*"
    VECHE_START_COMMAND: docker compose up -d
  volumes:
    - settings:/etc/veche
    # Shared, so that the daily backups are in one place whichever process made them.
    - data:/var/lib/veche
  networks:
    default:
      aliases: [veche] # whichever process is running
  depends_on:
    postgres:
      condition: service_healthy
  init: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  restart: unless-stopped
  logging: *logging

services:
  # Whichever takes the database's lock first serves the cluster, and the other waits.
  worker1: *worker
  worker2: *worker

  postgres:
    image: docker.io/library/postgres:17
    environment:
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?add it to deploy/.env}
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./postgres-init.sql:/docker-entrypoint-initdb.d/veche.sql:ro
    healthcheck:
      # Over TCP, because the temporary server of the first start listens only on a socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=veche]
      interval: 5s
      start_period: 60s
    restart: unless-stopped
    logging: *logging

  caddy:
    image: docker.io/library/caddy:2
    environment:
      BOT_ADDRESS: veche:8080
      UPSTREAMS: worker1:8080 worker2:8080
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped
    logging: *logging

volumes:
  settings:
  data:
  postgres:
  certificates:
