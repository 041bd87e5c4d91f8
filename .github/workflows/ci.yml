name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: python:3.13-bookworm # .ci/run installs Debian packages
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run
