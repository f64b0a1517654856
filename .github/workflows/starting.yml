# Tries the ways of starting that the other workflows leave out, every week and without caches, as a new user would.
name: starting

on:
  schedule:
    - cron: "43 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          path: my clone
      - name: cargo run
        working-directory: my clone
        run: |
          rustup toolchain install
          exec 3< <(exec cargo run -- --no-open --port 8080)
          launcher=$!
          read -r line <&3
          test "$line" = "Glassraft is at http://127.0.0.1:8080/"
          module=$(curl --fail --silent --show-error http://127.0.0.1:8080/ | sed -n 's/.*data-wasm="\([^"]*\)".*/\1/p')
          curl --fail --silent --show-error --head "http://127.0.0.1:8080/$module" | grep application/wasm
          kill "$launcher"
      - run: cargo test
        working-directory: my clone

  trunk:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install
      - run: cargo install --locked trunk
      - run: trunk build
      # The hook in Trunk.toml adds all of these but the first.
      - run: ls dist/glassraft-web-*.wasm dist/documents_bg-*.wasm dist/search-en-*.json dist/texts-de-*.json dist/manual/index.html
      - run: cargo xtask smoke
