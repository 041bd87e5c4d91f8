# One process on SQLite behind Caddy. See "Containers" in docs/scaling.en.md.
#   docker compose up -d          the bot and Caddy, with the settings in .env
#   docker compose up -d veche    the bot alone, which leaves ports 80 and 443 free
#   docker compose up demo        the demo, at http://127.0.0.1:8080
# Needs Compose 2.24 or newer. In .env, put single quotes around a value that contains $.
name: veche

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

x-bot: &bot
  # Built from this clone, unless VECHE_IMAGE names an image built elsewhere.
  image: ${VECHE_IMAGE:-}
  build:
    context: .
    dockerfile: deploy/Dockerfile
  init: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  logging: *logging

services:
  veche:
    <<: *bot
    # A value here overrides the one that `init` has stored in the volume `settings`.
    env_file:
      - path: .env
        required: false
    environment:
      # These override .env, whose values would lead out of the volume or away from Caddy.
      DATA_DIR: /var/lib/veche
      HTTP_HOST: 0.0.0.0
      HTTP_PORT: 8080
      # Take the client's address from Caddy. Safe only while this service publishes no port.
      FORWARDED_ALLOW_IPS: "*"
      VECHE_START_COMMAND: docker compose up -d
    volumes:
      - settings:/etc/veche
      - data:/var/lib/veche
    restart: unless-stopped

  caddy:
    image: docker.io/library/caddy:2
    environment:
      BOT_ADDRESS: veche:8080
      UPSTREAMS: veche:8080
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./deploy/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped
    logging: *logging

  # The demo has no sign-in. It gets no settings, volume or network of the real bot, and its port
  # must stay on 127.0.0.1. Its data are in the image's anonymous volume.
  demo:
    <<: *bot
    profiles: [demo]
    command: [sandbox, --unsafe-listen=0.0.0.0]
    environment:
      # The address in its links, so the port is the same inside and outside.
      HTTP_HOST: 127.0.0.1
      HTTP_PORT: ${DEMO_PORT:-8080}
    ports:
      - "127.0.0.1:${DEMO_PORT:-8080}:${DEMO_PORT:-8080}"
    networks: [demo]

networks:
  demo:

volumes:
  settings:
  data:
  certificates:
