# Publishes the app and the manual of the main branch: docs/installing.md. The long suites run in tests.yml, and cannot hold it back.
name: pages

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# One run at a time for each branch, so that an older version is never published after a newer one.
concurrency: pages-${{ github.ref }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@v2
      - run: cargo test --locked

  build:
    runs-on: ubuntu-24.04
    # Here `cargo xtask` can install Chromium with apt.
    container:
      image: rust:bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # The checkout has another owner than the container's user, and git refuses such folders.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask build --app-only
      # This only points the manual's links to the sources at the repository. A broken link fails tests.yml.
      - run: cargo xtask book --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
        continue-on-error: true
      - run: cargo xtask smoke
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          # A failed job can be repeated for this long, and the site has to be there afterwards.
          retention-days: 30

  publish:
    needs: [test, build]
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
