# Builds what people download when a version is tagged: docs/installing.md.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/tests.yml

  package:
    strategy:
      # A failure on one system does not stop the others.
      fail-fast: false
      matrix:
        include:
          # Built with the runner's newer glibc, the program would not start on older systems.
          - os: ubuntu-24.04
            container: rust:bookworm
          - os: macos-15
          - os: windows-2025
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - if: runner.os == 'Linux'
        uses: ./.github/actions/python
      - if: runner.os != 'Linux'
        uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - run: cargo xtask package
      - name: Play a lesson with the programs of the archive and the wheel
        run: |
          mkdir -p target/unpacked/archive
          for file in target/package/*; do
            case "$file" in
              *-app.*) ;;
              *.tar.gz) tar -x -f "$file" -C target/unpacked/archive ;;
              *.zip) unzip -q "$file" -d target/unpacked/archive ;;
              *.whl) python3 -m pip install --target target/unpacked/wheel "$file" ;;
            esac
          done
          for folder in archive wheel; do
            program=$(find "target/unpacked/$folder" -type f -name glassraft -o -type f -name glassraft.exe)
            "$program" lesson the-leader-dies
          done
      # Each system packs the app, which is the same everywhere. The release needs it once.
      - if: runner.os != 'Linux'
        run: rm target/package/glassraft.html target/package/glassraft-*-app.*
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: target/package
          if-no-files-found: error

  release:
    needs: [test, package]
    # If a system fails, the files of the others are released. "Re-run failed jobs" adds the rest.
    if: ${{ !cancelled() && needs.test.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: package
          merge-multiple: true
      # The release exists already if it was made in GitHub's web page, or by an earlier run.
      - run: |
          if gh release view "$TAG" > /dev/null; then
            gh release upload "$TAG" package/* --clobber
          else
            gh release create "$TAG" package/* --verify-tag --generate-notes
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
