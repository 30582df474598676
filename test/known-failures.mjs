/**
 * The cases that Foretell is known to answer wrongly. They still run. A listed case must fail as `today` says: its test
 * fails if it gets the right answer, or another wrong one. `support/known.mjs` applies this rule.
 *
 * An `id` is `SUITE/CASE`, and `conventions/known-failures.test.ts` lists the suites. `today` is the test's description of
 * the failure, or a pattern for it.
 *
 * @type {readonly { id: string, right: string, today: string | RegExp }[]}
 */
export const KNOWN_FAILURES = [
  // The systems whose estimates miss the tolerance in docs/contributing/commands.md.
  {
    id: 'agreement/designs/job-scheduler.yaml: on the minute',
    right: 'every estimate within 10 % of the runs',
    today: 'workers threads, jobs transfer, workers requests, workers transfer',
  },
  {
    id: 'agreement/designs/news-feed.yaml: full',
    right: 'every estimate within 10 % of the runs',
    today: 'feeds threads',
  },
  { id: 'agreement/70', right: 'every estimate within 10 % of the runs', today: 'part3 throughput' },

  {
    id: 'collapse/5',
    right: 'vulnerable, because heartbeats wait behind replication',
    today: 'inconclusive',
  },

  // Only the messages of a broker can be checked for duplicates.
  { id: 'corpus/services/double-charge.yaml', right: 'FAIL', today: /a broker or a group of its consumers/ },
  { id: 'corpus/verdicts/rising-percentile.yaml', right: 'PASS', today: 'INCONCLUSIVE' },
  { id: 'corpus/verdicts/rising-percentile-fixed-runs.yaml', right: 'PASS', today: 'INCONCLUSIVE' },

  { id: 'gc/B6', right: 'rare long young pauses in a G1 heap that is almost full', today: 'longestMs' },

  { id: 'generator-cause/2', right: 'the pause of part3', today: /^fail, by no fault;/ },

  // docs/explanation/accuracy.md describes these two systems.
  { id: 'generator-limit/62', right: '87/s', today: /^finds 7\d(\.\d+)?\/s$/ },
  {
    id: 'generator-limit/65',
    right: 'the threads that wait for the disk',
    today: 'names the engine.disk.bandwidth of part2',
  },

  // The model's stall rate is 41 % too high.
  {
    id: 'rocksdb/tiered, 4 MB memtable, 200 MB of data',
    right: 'a stall rate within 30 %',
    today: 'stallRate',
  },

  { id: 'serf/a loss of 10 %', right: 'no failed probe', today: /^([1-3](\.5)?|4) failed probes$/ },
  { id: 'serf/a loss of 50 %', right: 'about 7 false positives', today: /^(2|2\.5|3) false positives$/ },
];
