# Runs `.ci/run`; see CONTRIBUTING.md#tests. This file passes actionlint, but has not run on GitHub.
name: Check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    container:
      # Debian, because Ubuntu has Chromium only as a snap.
      image: node:26-bookworm
      # The tests kill processes, and an init process must collect them. Chromium needs the shared memory.
      options: --init --shm-size 1g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
