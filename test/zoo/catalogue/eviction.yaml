about: Mutants of the eviction policies and of expiry. Each must make a test fail.
mutants:
  - name: SIEVE's hand starts at the oldest entry each time
    source: Zhang et al. 2024
    file: models/kit/eviction/policies/sieve.ts
    test: test/models/kit/eviction/libcachesim.slow.test.ts
    find: "=== 0) store.evict(slot);"
    replace: "=== 0) { store.evict(slot); hand = NONE; }"
    foundBy: ["sieve agrees"]
  - name: S3-FIFO promotes after one hit
    source: Yang et al. 2023
    file: models/kit/eviction/policies/s3-fifo.ts
    test: test/models/kit/eviction/libcachesim.slow.test.ts
    find: "HITS_FOR_MAIN = 2"
    replace: "HITS_FOR_MAIN = 1"
    foundBy: ["s3-fifo agrees"]
  - name: jitter lengthens the time to live
    source: docs/components/caches.md
    file: models/kit/eviction/cache.ts
    test: test/models/kit/eviction/cache.slow.test.ts
    find: "1 - jitter"
    replace: "1 + jitter"
    foundBy: ["jitter spreads"]
