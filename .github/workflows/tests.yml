# Runs all tests after each change and for a release, and looks for faults with a new seed every week: tests/README.md.
name: tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

env:
  # Whether to check every case with a new seed, rather than the usual samples.
  FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # Together, these are all steps of `cargo xtask test --all`.
        include:
          - name: lints
            steps: fmt clippy eslint stylelint go actionlint clippy-wasm doc book
          - name: native
            steps: native library soak
          - name: clients
            steps: interop conformance clients
          - name: browser
            steps: build smoke wasm browser
    runs-on: ubuntu-24.04
    # Here the tools that the tests need can be installed with apt.
    container:
      image: rust:bookworm
      # Tests kill process groups. Without an init process, the orphans stay as zombies.
      options: --init
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    timeout-minutes: 360
    steps:
      # GitHub promises only 14 GB of free disk. These SDKs of the runner are not needed.
      - run: find /unused -mindepth 2 -delete && df -h .
      - uses: actions/checkout@v6
      # `cargo xtask` would install Debian's older Node.js and Python, and no Java.
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: ./.github/actions/python
      - if: matrix.name == 'clients' && env.FULL == 'true'
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: matrix.name == 'clients' && env.FULL == 'true'
        run: apt-get update && apt-get install --yes --no-install-recommends maven
      # The tools that `cargo xtask` compiles.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/glassraft/tools
          key: tools-${{ matrix.name }}-${{ hashFiles('Cargo.lock', 'xtask/src/setup/**', 'tests/tools/reference/**') }}
      # The compiled dependencies. The first command installs the toolchain, on which their key depends.
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}-${{ env.FULL }}
      # The checkout has another owner than the container's user, and git refuses such folders.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: env.FULL != 'true'
        run: .ci/run ${{ matrix.steps }} ${{ matrix.name == 'native' && '--after-cargo-test' || '' }}
      # A repeated run has the same number, and so the same seed.
      - if: env.FULL == 'true'
        run: .ci/run ${{ matrix.steps }} --full --seed "$((GITHUB_RUN_ID % 4294967296))"
