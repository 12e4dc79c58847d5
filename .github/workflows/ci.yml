# Runs the CI gate (CONTRIBUTING.md). Tests that need the external test data are skipped, and the run's summary counts them.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
      # The chart's tests install helm and kubectl with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Some tests run as an unprivileged user, who must reach the checkout.
      - run: chmod o+x "$HOME"
      # .ci/run installs system packages only as root. HOME must be root's, because Java looks for the tests' tools there.
      - run: sudo --set-home env CI=true "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
