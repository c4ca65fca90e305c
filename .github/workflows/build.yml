name: build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # GitHub ends a job after six hours, and all stages in a row can take longer.
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '[1, 2, 3]' || '[1]') }}
    # .ci/run expects root on Debian. Its own Docker engine needs the privileges, and the init process reaps killed servers.
    container:
      image: debian:12
      options: --init --privileged
    env:
      LANG: C.UTF-8
      FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - name: Install the JDK and git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless git curl ca-certificates procps bzip2 unzip
          git config --global --add safe.directory '*'
          # Java takes the home folder from the user's account, and the shell from HOME, which the runner changes.
          mkdir -p /root/.m2
          ln -s /root/.m2 "$HOME/.m2"
      - uses: actions/checkout@v4
        with:
          # The tests of upgrades compile earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: /root/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the gate
        if: env.FULL != 'true'
        run: .ci/run
      - name: Install a JDK with virtual threads
        if: env.FULL == 'true'
        uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - name: Install micromamba, for newer servers and actionlint
        if: env.FULL == 'true'
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Run a shard of all stages
        if: env.FULL == 'true'
        run: |
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
          export JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64
          PATH=$JAVA_HOME/bin:$PATH .ci/run full ${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.shard }}
          path: "**/target/**/*-reports"
