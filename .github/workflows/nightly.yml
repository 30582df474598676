# Runs the long tests that have waited longest. See docs/contributing/releasing.md.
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
  soak:
    runs-on: ubuntu-24.04
    timeout-minutes: 350 # GitHub ends a job after six hours.
    env:
      CHROMIUM_PATH: /usr/bin/google-chrome
      # The journal of the runner, and the results over which the advice campaign tests its rates.
      KEPT: |
        out/soak/journal.jsonl
        out/advice
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: "**/package-lock.json"
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends redis-server postgresql
      - name: Check out the other projects, as the accuracy page says
        run: grep -E '^git (clone|-C) ' docs/explanation/accuracy.md | bash -e
      - uses: actions/cache/restore@v4
        with:
          path: ${{ env.KEPT }}
          key: soak-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: soak-
      - run: npm run soak -- --for 5h
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: ${{ env.KEPT }}
          key: soak-${{ github.run_id }}-${{ github.run_attempt }}
      - name: Keep the logs, counterexamples and reports
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: soak
          path: out
          if-no-files-found: ignore
          retention-days: 14
