# The README's two commands, and the static checks. `.ci/run` runs more; see CONTRIBUTING.md#tests.
# This file passes actionlint, but has not run on GitHub.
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
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          # The oldest version that the README allows. `npm ci` installs the Node.js that minutebook runs on.
          node-version: 20
          cache: npm
      - run: npm ci && npm run demo
      - run: npm test
      - run: npm run check
