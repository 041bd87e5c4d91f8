# One process on SQLite behind Caddy. See "Containers" in docs/scaling.en.md.
#   docker compose run --rm veche init
#   docker compose up -d
name: veche

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

services:
  veche:
    # Built from this clone, unless VECHE_IMAGE names an image built elsewhere.
    image: ${VECHE_IMAGE:-}
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    environment:
      # Take the client's address from Caddy. Safe only while this service publishes no port.
      FORWARDED_ALLOW_IPS: "*"
      VECHE_START_COMMAND: docker compose up -d
    volumes:
      - settings:/etc/veche
      - data:/var/lib/veche
    init: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 15s
    restart: unless-stopped
    logging: *logging

  caddy:
    image: docker.io/library/caddy:2
    environment:
      BOT_ADDRESS: veche:8080
      UPSTREAMS: veche:8080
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
  certificates:
