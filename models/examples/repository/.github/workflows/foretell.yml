name: foretell
on: [push, pull_request]
jobs:
  # Takes a few minutes: replays past failures, then runs a thousand seeds of each scenario.
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci
      - run: npm test
      - run: npx foretell hunt scenarios/*.yaml --runs 1000 --junit foretell.xml
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: failures, path: out }

  # Runs a hundred thousand seeds on ten machines. The next job merges the results.
  hunt:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix: { part: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci
      - run: npx foretell hunt scenarios/quorum-register.yaml --runs 100000 --shard ${{ matrix.part }}/10
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: "part-${{ matrix.part }}", path: out/quorum-register }

  together:
    needs: hunt
    if: always() && needs.hunt.result != 'skipped'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci
      - uses: actions/download-artifact@v4
        with: { pattern: "part-*", path: parts, merge-multiple: true }
      - run: npx foretell merge parts/hunt-*
