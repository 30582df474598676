# Runs each campaign in a job of its own. See "Continuous integration" in CONTRIBUTING.md.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: nightly
jobs:
  campaign:
    name: ${{ matrix.campaign }}
    runs-on: ubuntu-24.04
    timeout-minutes: 350 # GitHub ends a job after six hours.
    strategy:
      fail-fast: false
      max-parallel: 8 # leaves runners for pull requests
      matrix:
        campaign:
          - advice
          - agreement
          - bad-input
          - collapse
          - coverage
          - coverage-stopping
          - errata
          - fencing
          - full-size
          - generator
          - log
          - metamorphic
          - node-versions
          - packages
          - page
          - pbft
          - postgres
          - raft --for 1h
          - redis
          - settings
          - tutorials
          - verdicts
          - zoo --quick
    env:
      CHROMIUM_PATH: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
          cache-dependency-path: "**/package-lock.json"
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends redis-server postgresql
      - run: npm run campaign -- ${{ matrix.campaign }}
        timeout-minutes: 330 # leaves time for the next step
      - name: Keep the counterexamples and reports
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.campaign }}
          path: out
          if-no-files-found: ignore
          retention-days: 14
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
          cache-dependency-path: "**/package-lock.json"
      - run: npm ci
      - name: Check out the other projects, as the accuracy page says
        run: grep -E '^git (clone|-C) ' docs/explanation/accuracy.md | bash -e
      - run: npm run campaign -- conformance ../porcupine ../knossos ../elle-cli
