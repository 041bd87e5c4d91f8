# One process on SQLite behind Caddy. See "Containers and systemd" in docs/scaling.en.md.
name: veche

services:
  veche:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    env_file: .env
    environment:
      # These override .env, whose defaults are meant for a run without a container.
      DATA_DIR: /var/lib/veche
      HTTP_HOST: 0.0.0.0
      HTTP_PORT: 8080
      # Take the client's address from Caddy. Safe only while this service publishes no port.
      FORWARDED_ALLOW_IPS: "*"
    volumes:
      - data:/var/lib/veche
      - ./clusters:/etc/veche/clusters:ro
    init: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 15s
    restart: unless-stopped

  caddy:
    image: docker.io/library/caddy:2
    environment:
      DOMAINS: ${DOMAINS:?add the host names to .env, separated by spaces}
      UPSTREAMS: veche:8080
    ports:
      - "80:80"
      - "443:443"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped

volumes:
  data:
  certificates:
