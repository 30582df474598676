import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { summary } from '../../../reports/pages/run-page.js';
import { wrap } from '../../../reports/pages/terminal-text.js';
import type { LinearizabilityCheck } from '../../../src/analysis/check/evaluation.js';
import type { ReportData, Row } from '../../../src/analysis/results/result.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { detailOf } from '../../../src/experiment/explain/detail.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { MS } from '../../analysis/operations.js';
import {
  aggregated,
  bound,
  content,
  fault,
  linearizable,
  many,
  record,
  scenario,
  violation,
} from '../../support/runs.js';
import { stationRun } from './fixture-stations.js';

const p99 = bound(
  'p99(app.write) < 50ms outside faults',
  { kind: 'quantile', quantile: 0.99 },
  '<',
  50 * MS,
  { operation: 'write', during: 'outside faults' },
);
const available = bound('availability(app) > 90%', { kind: 'availability' }, '>', 0.9);
const rare = bound('p99.9(app) < 1s', { kind: 'quantile', quantile: 0.999 }, '<', 1000 * MS);

const late: LinearizabilityCheck = (operations) => ({
  verdict: operations[1]!.completedAt! > 30 * MS ? 'fail' : 'pass',
  checked: operations.length,
  explanation: 'write 15 was acknowledged, but the read that followed it did not see it',
  window: [15, 16],
});

/** The data that `foretell run` prints for these runs. `shown` is the index of the run that is shown in detail. */
function reported(
  of: ReturnType<typeof scenario>,
  runs: readonly RunRecord[],
  shown: number,
  check?: LinearizabilityCheck,
): ReportData {
  const aggregate = aggregated(of, runs, check);
  const result = aggregate.result();
  const run = runs[shown]!;
  const { seed, why } = aggregate.runToShow();
  expect(seed).toBe(run.seed);
  const { evaluations, informational } = summarise(of, run, check ?? content);
  const file = 'scenarios/consensus/raft-leader-partition.yaml';
  return aggregate.report(
    result,
    detailOf(of, run, { file, why, evaluations, informational, result, window: undefined }),
  );
}

/** Three runs. The second has a late response, and the third a fault that affected nothing. */
function failing(): ReportData {
  const of = scenario([linearizable, p99, available, rare], {
    name: 'Raft loses its leader to a partition',
    question: 'Does a 5-node Raft store stay linearizable, and for how long can nobody write to it?',
  });
  const partition = (affected: number) =>
    fault(affected, { text: 'partition isolate(leader(db)) at 400ms for 200ms', unit: 'messages dropped' });
  const crash = (affected: number) =>
    fault(affected, { text: 'crash random(db) at 700ms for 100ms', from: 700 * MS, to: 800 * MS });
  const runs = ['1', '2', '3'].map((seed, run) =>
    record(
      seed,
      many(1500, (i) => ({
        f: i % 2 === 0 ? 'read' : 'write',
        took: 1 + (i % 97) / 10 + (i % 2) * run * 30,
        outcome: i % 30 === 7 || (i > 700 && i < 730 + 40 * run) ? 'info' : 'ok',
      })),
      {
        series: [
          { node: 'db/1', series: 'role', at: 0, value: 'leader' },
          { node: 'db/2', series: 'term', at: 0, value: 3 },
        ],
        faults: [partition(1234 + run), crash(run === 2 ? 0 : 1)],
        violations: run === 1 ? [violation()] : [],
        measures: [
          {
            group: 'db',
            key: 'election',
            name: 'time to elect a leader',
            unit: 'duration',
            values: [210 * MS, 150 * MS * run],
          },
          { group: 'db', key: 'split', name: 'votes split', unit: 'share', values: [run % 2, 0] },
        ],
      },
    ),
  );
  const report = reported(of, runs, 1, late);
  const files = {
    report: 'out/raft-leader-partition/1/report.html',
    rows: 'out/raft-leader-partition/1/rows.csv',
  };
  return { ...report, result: { ...report.result, files } };
}
const passing = () => reported(scenario([available]), [record('7', many(100))], 0);
const golden = (name: string) => `../../golden/${name}`;

describe('the verbose terminal output', () => {
  test('of a failure fits in 80 columns and matches its golden file', async () => {
    await expect(summary(failing(), { width: 80, color: false, verbose: true })).toMatchFileSnapshot(
      golden('summary-fail.txt'),
    );
  });

  test('of a success matches its golden file', async () => {
    await expect(summary(passing(), { width: 80, color: false, verbose: true })).toMatchFileSnapshot(
      golden('summary-pass.txt'),
    );
  });

  test('says the same with colour and without', () => {
    const escapes = new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g');
    for (const result of [failing(), passing()]) {
      const colored = summary(result, { width: 80, color: true, verbose: true });
      const plain = summary(result, { width: 80, color: false, verbose: true });
      expect(colored).not.toBe(plain);
      expect(colored.replace(escapes, '')).toBe(plain);
      expect(plain).not.toMatch(escapes);
    }
  });

  test('fits the width for any input', () => {
    const results = [failing(), passing()].map((data) => ({
      ...data,
      result: { ...data.result, files: {} },
    }));
    for (let width = 40; width <= 132; width += 4)
      // A command is never broken, so that it can be copied.
      for (const result of results)
        for (const line of summary(result, { width, color: false, verbose: true }).split('\n'))
          if (!line.includes('Replay:')) expect(line.length).toBeLessThanOrEqual(width);
  });

  test('has no trailing spaces', () => {
    expect(summary(failing(), { width: 80, color: false, verbose: true })).not.toMatch(/ \n/);
  });
});

describe('text', () => {
  const words = fc
    .array(fc.string({ unit: 'grapheme-ascii', maxLength: 30 }), { maxLength: 20 })
    .map((w) => w.join(' '));

  test('wrapping keeps every character in order, and the width', async () => {
    await fc.assert(
      fc.property(words, fc.integer({ min: 5, max: 60 }), (text, width) => {
        const lines = wrap(text, width);
        expect(lines.join('').replace(/\s/g, '')).toBe(text.replace(/\s/g, ''));
        for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
      }),
    );
  });
});

const plain = { width: 80, color: false, verbose: true };

test('command-line settings are shown next to the question', () => {
  const { result, ...rest } = passing();
  const printed = (settings: readonly string[]) =>
    summary({ ...rest, result: { ...result, question: 'How fast?', settings: [...settings] } }, plain);
  expect(printed(['clients.app.arrivals=poisson(20/s)'])).toContain(
    'How fast? Overrides: clients.app.arrivals=poisson(20/s).',
  );
  expect(printed([])).not.toContain('Overrides:');
});

test('station metrics that are 0 are omitted, but no station is', () => {
  const run = stationRun();
  const zero = run.result.rows.map((row) =>
    row.of === 'server' && row.metric.startsWith('wait')
      ? { metric: row.metric, of: row.of, operation: row.operation, unit: row.unit, runs: row.runs }
      : row,
  );
  const rows = zero.map((row) => ('value' in row ? row : { ...row, value: 0, ciLow: 0, ciHigh: 0 }));
  const idle = rows
    .filter(({ of }) => of === 'server')
    .map(({ theory: _, ...row }: Row) => ({ ...row, of: 'idle', value: 0, ciLow: 0, ciHigh: 0 }));
  const printed = summary({ ...run, result: { ...run.result, rows: [...rows, ...idle] } }, plain);
  expect(printed).toMatch(/^ *server +utilisation/m);
  expect(printed).toMatch(/^ *idle +utilisation/m);
  expect(printed).not.toMatch(/wait mean/);
  expect(printed).toContain('Metrics that are 0 are omitted.');
  expect(summary(run, plain)).toMatch(/wait mean/);
});
