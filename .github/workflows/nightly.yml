name: Nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: All tests, Python ${{ matrix.python }}
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13", "3.14"]
    runs-on: ubuntu-latest
    container: python:${{ matrix.python }}-bookworm # .ci/run installs Debian packages
    timeout-minutes: 360
    env:
      PYTHON: python${{ matrix.python }}
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run ci-full

  lowest:
    name: The lowest permitted versions
    runs-on: ubuntu-latest
    container: python:3.11-bookworm
    timeout-minutes: 60
    env:
      PYTHON: python3.11
    steps:
      - uses: actions/checkout@v5
      - run: pip install uv
      - name: Lock the lower bounds of pyproject.toml in place of the usual versions
        run: |
          uv pip compile pyproject.toml --extra test --upgrade --resolution lowest-direct \
            --generate-hashes --output-file requirements/test.txt
      - run: make test

  # Not in a container: the runner itself is a throw-away machine with systemd and Docker.
  deploy:
    name: The service and Compose, by the operator's guide
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends python3-venv
      - run: sudo make test-deploy
