# Builds the wheel and the image, and runs them as an operator would. It publishes nothing.
name: Packages
on:
  push:
    branches: [main]
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  wheel:
    name: Wheel, Python ${{ matrix.python }}
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13", "3.14"]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      PYTHON: python${{ matrix.python }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}

      - name: Build the wheel, and install it outside the clone
        run: |
          make wheel
          "$PYTHON" -m venv "$RUNNER_TEMP/veche"
          "$RUNNER_TEMP/veche/bin/pip" install --require-hashes -r requirements.txt
          "$RUNNER_TEMP/veche/bin/pip" install --no-deps dist/*.whl

      - name: Set up a cluster, and open the demo
        run: |
          sudo apt-get update && sudo apt-get install --yes --no-install-recommends caddy
          VECHE_PROGRAM="$RUNNER_TEMP/veche/bin/veche" make test-system ARGS=tests/system/test_first_start.py

      - name: Check that a PostgreSQL address asks for the driver
        working-directory: ${{ runner.temp }}
        env:
          BOT_TOKEN: "1:invented"
          DATABASE_URL: postgresql://veche@localhost/veche
        run: veche/bin/veche run 2>&1 | grep --fixed-strings 'veche[postgres]'

  image:
    name: Image, ${{ matrix.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5

      - name: Build the image
        run: docker build --file deploy/Dockerfile --tag veche .

      - name: Check its user and PostgreSQL's driver
        run: |
          test "$(docker run --rm --entrypoint id veche -u)" = 10001
          docker run --rm --entrypoint python3 veche -c 'import psycopg'

      - name: Check that Compose asks for a token
        run: docker compose run --rm veche 2>&1 | grep 'BOT_TOKEN and MAIL_URL are empty'

      - name: Open the demo with Compose
        run: |
          docker compose up --detach demo
          curl --fail --retry 60 --retry-delay 5 --retry-all-errors http://127.0.0.1:8080/readyz
          docker compose stop demo

      # The sandbox listens only on loopback, so the container shares the runner's network.
      - name: Open the demo
        run: |
          cat > "$RUNNER_TEMP/veche" <<'END'
          #!/bin/sh
          exec docker run --rm --network host --env HTTP_HOST=127.0.0.1 veche "$@"
          END
          chmod +x "$RUNNER_TEMP/veche"
          VECHE_PROGRAM="$RUNNER_TEMP/veche" make test-system ARGS='tests/system/test_first_start.py -k demo'
