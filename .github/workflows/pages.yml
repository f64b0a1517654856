# Tests every change, and publishes the app and the manual of the main branch: docs/publishing.md.
name: pages

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/tests.yml
    with:
      usual: true

  # It runs beside the tests, and checks the size of the download, which they leave out.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask build --app-only
      - run: cargo xtask book --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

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
    # A newer version replaces one that is still waiting.
    concurrency: pages
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
