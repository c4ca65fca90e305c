name: build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of an earlier run, to repeat its samples and its soaks

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        run: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '["full", "soak", "newest-camel"]' || '["gate"]') }}
    # .ci/run expects root on Debian. Its own Docker engine needs the privileges, and the init process reaps killed servers.
    container:
      image: debian:12
      options: --init --privileged
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git and other tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends git curl ca-certificates procps bzip2 unzip
          git config --global --add safe.directory '*'
          # Java takes the home folder from the user's account, and the shell from HOME, which the runner changes.
          mkdir -p /root/.m2
          ln -s /root/.m2 "$HOME/.m2"
      - uses: actions/checkout@v5
        with:
          # The tests of upgrades compile earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/cache@v5
        with:
          path: /root/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the gate
        if: matrix.run == 'gate'
        run: .ci/run
      - name: Install Node.js, for the benchmark of node-redlock
        if: matrix.run == 'soak'
        uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Install micromamba, for newer servers and actionlint
        if: matrix.run != 'gate'
        uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Run all stages, this week's quarter of the soaks, or the contract tests on the newest Camel
        if: matrix.run != 'gate'
        env:
          RUN: ${{ matrix.run }}
          GIVEN_SEED: ${{ inputs.seed }}
        run: |
          SEED=${GIVEN_SEED:-$(($(date +%s) / 604800))} # the number of the week
          export SEED
          if [ "$RUN" = soak ]; then .ci/run soak $((SEED % 4 + 1))/4; else .ci/run "$RUN"; fi
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.run }}
          path: "**/target/**/*-reports"

  # The stage "applications" runs the same tests under wine.
  windows:
    runs-on: windows-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install the jars, as the README says
        run: .\mvnw.cmd --batch-mode -Dfast -Prun -pl "camel-redlock/bom,camel-redlock/starter,camel-redlock/testkit" -am install
      - name: Run the tests of the first pages
        run: .\mvnw.cmd --batch-mode -f .ci/applications/first-steps/pom.xml test
      - name: Run the line "applications/windows" of .ci/selections
        shell: bash
        run: |
          classes=$(tr -d ' ' <.ci/selections | sed -n 's/^applications.windows;.*;//p')
          ./mvnw --batch-mode -Dfast -pl camel-redlock/component -am -Dtest=none -Dit.test="$classes" verify
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-windows
          path: "**/target/**/*-reports"
