name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.target }}, Python ${{ matrix.python }}
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.14"]
        target: [check, test-all, test-postgres-essential, test-system]
    runs-on: ubuntu-latest
    container: python:${{ matrix.python }}-bookworm # .ci/run installs Debian packages
    timeout-minutes: 90
    env:
      PYTHON: python${{ matrix.python }}
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run ${{ matrix.target }}
