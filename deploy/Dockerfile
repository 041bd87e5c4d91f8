# Build from the project's root: docker build --file deploy/Dockerfile --tag veche .
# buildah and podman need --format docker, or they leave out the health check.

# Any Debian-like image with Python 3.11 to 3.14 and its venv module.
ARG BASE_IMAGE=docker.io/library/python:3.14-slim-trixie

FROM ${BASE_IMAGE} AS build
WORKDIR /src
COPY requirements.txt ./
COPY requirements/postgres.txt requirements/
RUN python3 -m venv /opt/veche \
    && /opt/veche/bin/pip install --no-cache-dir --no-deps --require-hashes \
        -r requirements.txt -r requirements/postgres.txt
COPY . .
RUN /opt/veche/bin/pip install --no-cache-dir --no-deps .

FROM ${BASE_IMAGE}
RUN groupadd --gid 10001 veche \
    && useradd --uid 10001 --gid veche --home-dir /var/lib/veche --shell /usr/sbin/nologin veche \
    && install -d -o veche -g veche -m 700 /etc/veche /var/lib/veche
# `run` writes CLUSTER_CREATED only into a file that exists.
RUN install -o veche -g veche -m 600 /dev/null /etc/veche/.env
COPY --from=build /opt/veche /opt/veche
# HTTP_PORT is left unset, so that a hosting platform's PORT counts.
ENV PATH=/opt/veche/bin:$PATH \
    DATA_DIR=/var/lib/veche \
    HTTP_HOST=0.0.0.0
USER 10001:10001
# `veche init` writes .env here.
WORKDIR /etc/veche
VOLUME /etc/veche /var/lib/veche
EXPOSE 8080

# Not /readyz: it also fails while Telegram is unreachable, which a restart does not correct.
HEALTHCHECK --interval=30s --timeout=10s --start-period=60s \
    CMD no_proxy=127.0.0.1 python3 -I -c "import urllib.request as request; \
request.urlopen('http://127.0.0.1:${HTTP_PORT:-${PORT:-8080}}/healthz', timeout=5)"

ENTRYPOINT ["veche"]
CMD ["run"]
