name: soak

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        stage: [tests, simulate, planted, faults, clients, fuzz]
    runs-on: ubuntu-24.04
    # The tests need Debian's packages, network namespaces, loop devices and cgroups.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git maven procps unzip
      # The upgrade tests build earlier releases from the history.
      - uses: actions/checkout@v4
        with: {fetch-depth: 0, persist-credentials: false}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25}
      # Debian 12 has Node.js 18, which Playwright rejects.
      - uses: actions/setup-node@v4
        with: {node-version: 22}
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - uses: actions/cache@v4
        if: matrix.stage == 'fuzz'
        with:
          path: '**/.cifuzz-corpus'
          key: corpus-${{ github.run_id }}
          restore-keys: corpus-
      - run: .ci/soak ${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: ${{ matrix.stage }}
          path: |
            **/target/*-reports
            **/target/fuzz/*.log
            **/src/test/resources/**/*FuzzTestInputs
            benchmarks/target/soak.*
            benchmarks/target/campaign
            node/target/simulator

  helm:
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        helm: [v3.19.0, v4.2.0]
    # The runner has Docker, kind and kubectl.
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: azure/setup-helm@v4
        with:
          version: ${{ matrix.helm }}
      - run: pipx run ruff check && pipx run mypy
        working-directory: helm/e2e
      - run: |
          docker build -f docker/Dockerfile -t carillon:current .
          git archive 893e76f3 | docker build -f docker/Dockerfile -t carillon:893e76f3 -
          kind create cluster --wait 5m
          kind load docker-image carillon:current carillon:893e76f3
          kubectl --context kind-kind patch storageclass standard -p '{"allowVolumeExpansion": true}'
      - run: .ci/soak helm
        env:
          E2E_OPTIONS: --context kind-kind --image carillon --tag current
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: helm-${{ matrix.helm }}
          path: helm/target/e2e/*/logs
