name: Python
description: >-
  Puts Python 3.15 with pip on the search path of a Linux container. The builds of actions/setup-python need the runner's
  newer glibc, whereas those of uv run on any system.

runs:
  using: composite
  steps:
    - uses: astral-sh/setup-uv@v10.4.2
      with:
        enable-cache: false
    - shell: bash
      run: |
        uv venv --no-project --seed --python 3.15 /opt/python
        echo /opt/python/bin >> "$GITHUB_PATH"
