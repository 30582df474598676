/** Synthetic runs in the shape of `ReportData`. No simulation is run. */

import type { OperationRow, ReportData, RunDetail } from '../../../src/analysis/results/result.js';
import { unmet } from '../../support/reasons.js';
import { dashboardWith } from './fixture-dashboard.js';
import { FAULTS, history, MEASURES, messages, NODES, rowsOf, series, summaries } from './fixture-parts.js';

export interface RunOptions {
  readonly seed?: number;
  readonly runs?: number;
  readonly rate_per_s?: number;
  readonly scenario?: string;
  /** The maximum number of operations in the detail. */
  readonly sample?: number;
}

/** A passing 60 s run with 5 nodes, 10 clients and 200 operations/s. One leader is partitioned, and the next one crashes. */
export function healthyRun(options: RunOptions = {}): ReportData {
  const runs = options.runs ?? 20;
  const sample = options.sample ?? 3000;
  const duration_s = 60;
  const operations = history(duration_s, options.rate_per_s ?? 200, options.seed ?? 41);
  const tables = summaries(operations, runs);
  const ok = operations.filter((row) => row.outcome === 'ok').length;
  const detail: RunDetail = {
    seed: '1',
    why: 'the first',
    duration_s,
    rerun: `foretell run scenarios/consensus/raft-leader-partition.yaml --seed 1 --runs ${runs}`,
    faults: FAULTS,
    operations: operations.slice(0, sample),
    sampled: operations.length > sample,
    series: series(duration_s),
    nodesTracked: NODES.length,
    window: {
      from_s: 9.9,
      to_s: 10.5,
      why: 'the first fault and what followed it',
      nodes: NODES,
      nodesLeftOut: 0,
      messages: messages(9.9, 10.5),
      marks: [
        { node: 'db/4', time_s: 10.24, text: 'candidate' },
        { node: 'db/4', time_s: 10.31, text: 'leader' },
        { node: 'db/4', time_s: 10.31, text: 'term 2' },
      ],
    },
    failure: undefined,
  };
  return {
    result: {
      scenario: options.scenario ?? 'Raft loses its leader to a partition',
      question: 'Does a 5-node Raft store stay linearizable, and for how long can nobody write?',
      version: '0.1.0',
      seeds: Array.from({ length: runs }, (_, i) => String(i + 1)),
      verdict: 'pass',
      reasons: [],
      digest: '9f3c01d2a4b5e677',
      informational: [],
      expectations: [
        {
          text: 'linearizable(app)',
          verdict: 'pass',
          observed: `${ok} of ${ok} operations`,
          checked: operations.length * runs,
          seeds: [],
        },
        {
          text: 'p99(app.write) < 50ms outside faults',
          verdict: 'pass',
          observed: '6.1 ms',
          checked: 71840,
          seeds: [],
        },
        {
          text: 'availability(app) > 90%',
          verdict: 'pass',
          observed: '99.41 %',
          checked: operations.length * runs,
          seeds: [],
        },
      ],
      rows: rowsOf(tables.latencyPercentiles, runs),
      steadiness: { kind: 'steady' },
      faults: [
        { text: FAULTS[0]!.text, affected: 1604 * runs, unit: 'messages dropped', idleSeeds: [] },
        { text: FAULTS[1]!.text, affected: runs, unit: 'nodes crashed', idleSeeds: [] },
      ],
      files: { history: 'out/raft/1/history.jsonl' },
    },
    detail,
    ...tables,
    measures: MEASURES,
    dashboard: dashboardWith(duration_s, FAULTS),
    tables: [],
    theories: [],
  };
}

const stale = (id: number, row: Partial<OperationRow>): OperationRow => ({
  id,
  client: 'app',
  process: 0,
  operation: 'read',
  key: 3,
  input: null,
  output: null,
  outcome: 'ok',
  from_s: 0,
  to_s: 0,
  latency_ms: null,
  node: null,
  error: null,
  failing: true,
  ...row,
});

/** The same run, but the partitioned leader still serves a stale read under its lease. */
export function staleRead(options: RunOptions = {}): ReportData {
  const healthy = healthyRun({ runs: 5, ...options });
  const window = healthy.detail.window!;
  const failing = [
    stale(90001, {
      process: 2,
      operation: 'write',
      input: 471,
      output: 471,
      from_s: 9.9412,
      to_s: 9.9447,
      node: 'db/1',
    }),
    stale(90002, {
      process: 5,
      operation: 'write',
      input: 502,
      output: 502,
      from_s: 10.352,
      to_s: 10.3574,
      node: 'db/4',
    }),
    stale(90003, { process: 7, operation: 'read', output: 471, from_s: 10.412, to_s: 10.4131, node: 'db/1' }),
  ];
  const operations = [
    ...healthy.detail.operations.filter((row) => row.key !== 3 || row.from_s < 9.9 || row.from_s > 10.45),
    ...failing,
  ]
    .sort((a, b) => a.from_s - b.from_s)
    .map((row, id) => ({ ...row, id }));
  const ids = operations.filter((row) => row.failing).map((row) => row.id);
  return {
    ...healthy,
    result: {
      ...healthy.result,
      scenario: options.scenario ?? 'Raft whose lease ignores clock drift',
      verdict: 'fail',
      reasons: [
        {
          kind: 'expectation',
          expectation: {
            ...unmet('linearizable(app)', 'fails in 1 of 5 runs').expectation,
            reason: { kind: 'runs', runs: 5, seeds: ['3'], seed: '3', explanation: 'a stale read' },
          },
        },
      ],
      expectations: healthy.result.expectations.map((row, i) =>
        i === 0
          ? {
              ...row,
              verdict: 'fail',
              observed: 'a read of key 3 returned 471 after 502 was written',
              seeds: ['3'],
            }
          : row,
      ),
    },
    detail: {
      ...healthy.detail,
      seed: '3',
      why: 'the first that did not pass',
      operations,
      window: {
        ...window,
        why: 'the failing operations and the fault before them',
        marks: [
          ...window.marks,
          { node: 'db/1', time_s: 9.9412, text: 'invoke write 471' },
          { node: 'db/1', time_s: 9.9447, text: 'ok write 471' },
          { node: 'db/4', time_s: 10.352, text: 'invoke write 502' },
          { node: 'db/4', time_s: 10.3574, text: 'ok write 502' },
          { node: 'db/1', time_s: 10.412, text: 'invoke read' },
          { node: 'db/1', time_s: 10.4131, text: 'ok read 471' },
        ],
      },
      failure: {
        title: 'Stale read of key 3',
        explanation:
          'app/7 read 471 from key 3 at 10.413 s, 56 ms after app/5 had been told that 502 was written. The answer came from db/1, which had been cut off from the others since 10.000 s and still took itself for the leader of term 1; db/4 had led term 2 since 10.310 s.',
        context: 'At 10.4131 s db/1 had role leader and term 1.',
        operations: ids,
        replay: 'foretell run scenarios/consensus/raft-lease.yaml --seed 3',
      },
    },
  };
}

/** Nothing happened: no client, no fault, one run. */
export function emptyRun(): ReportData {
  return {
    result: {
      scenario: 'Nothing',
      question: '',
      version: '0.1.0',
      seeds: ['only'],
      verdict: 'inconclusive',
      reasons: [unmet('linearizable(app)', 'no operation was judged', 'inconclusive')],
      digest: '0000000000000000',
      informational: [],
      expectations: [
        {
          text: 'linearizable(app)',
          verdict: 'inconclusive',
          observed: 'no operation was judged',
          checked: 0,
          seeds: ['only'],
        },
      ],
      rows: [],
      steadiness: { kind: 'steady' },
      faults: [],
      files: {},
    },
    detail: {
      seed: 'only',
      why: 'the only one',
      duration_s: 1,
      rerun: 'foretell run nothing.yaml --seed only --runs 1',
      faults: [],
      operations: [],
      sampled: false,
      series: [],
      nodesTracked: 0,
      window: undefined,
      failure: undefined,
    },
    latencyPercentiles: [],
    measures: [],
    tables: [],
    theories: [],
  };
}
