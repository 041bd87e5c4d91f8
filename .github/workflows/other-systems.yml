# Opens the demo on the systems that people try Veche on. Only Linux is supported as a server.
name: macOS and Windows
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  demo:
    name: Demo, ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"

      - name: Install the locked packages, without a compiler
        run: |
          python -m pip install --only-binary=:all: --require-hashes -r requirements.txt

      - name: Open the demo, and download the dossier as the secretary
        run: |
          python -m bot sandbox &
          demo=$!
          trap 'kill "$demo"' EXIT
          until [[ "$(curl --silent http://127.0.0.1:8080/sandbox/people)" == *'"ready":true'* ]]; do
            kill -0 "$demo" # fails if it has ended
            sleep 2
          done
          curl --fail --silent --show-error --location --cookie-jar cookies.txt --output dossier.zip \
            'http://p1001.localhost:8080/enter?next=/paper/dossier/archive'
          python -m zipfile --test dossier.zip
