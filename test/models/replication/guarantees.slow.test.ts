/**
 * Tests the guarantees of each replication mode, using part of the table from `scenarios/replication/guarantees.yaml`.
 *
 * Two runs each. A `fail` belongs to a fixed seed; a `pass` means only that these runs did not violate the guarantee.
 */
import { describe, expect, test } from 'vitest';
import { once } from '../../support/once.js';
import { load, pointOf } from '../../support/small-scenario.js';

const FILE = 'replication/guarantees.yaml';
const EXPECTATION_KEYWORDS = ['linearizable', 'read-your-writes', 'monotonic-reads', 'converges'] as const;

/** One letter per expectation: p(ass), f(ail), n(ot checked). */
const TABLE: readonly (readonly [mode: string, condition: string, findings: string, seed?: string])[] = [
  ['Raft', 'partition', 'pppp'],
  ['leader sync', 'crash', 'pppp'],
  ['leader semi-sync', 'partition', 'pppp'],
  ['leader async', 'healthy', 'pppp'],
  ['leader async', 'partition', 'fffp'],
  ['leader async', 'crash', 'ffpp', '5'],
  ['async reads anywhere', 'healthy', 'fffp'],
  ['async reads by token', 'partition', 'fppp'],
  // One run in six does not converge.
  ['semi-sync without fencing', 'partition', 'ffff', '4'],
  ['CRAQ', 'crash', 'pppp'],
  ['multi-leader LWW', 'partition', 'fffp'],
  ['multi-leader LWW pinned', 'skew', 'ffpp'],
  ['multi-leader CRDT pinned', 'skew', 'fppp'],
  ['R+W>N vectors', 'skew', 'pppp'],
  ['R+W>N LWW', 'healthy', 'pppp'],
  ['R+W>N LWW', 'skew', 'ffpp'],
  ['R+W<=N', 'healthy', 'ffpp'],
  ['R+W<=N no repair', 'partition', 'ffff'],
  ['sloppy quorum', 'healthy', 'pppn'],
];

const pointAt = once((mode: string, condition: string, seed: string) =>
  pointOf(FILE, { mode, condition, seed }, { runs: 2 }),
);

describe.each(TABLE)('%s, %s', (mode, condition, findings, seed) => {
  test(`gives the verdicts ${findings}`, () => {
    const point = pointAt(mode!, condition!, seed ?? '1');
    // Two runs do not always decide the bound on availability, but its value must meet it.
    expect(point.reasons.filter(({ kind }) => kind !== 'expectation')).toEqual([]);
    for (const { metric } of point.expectations!) expect(metric!.value).toBeGreaterThan(metric!.bound);
    const found = EXPECTATION_KEYWORDS.map(
      (expectation) => point.informational.find(({ text }) => text.startsWith(expectation))!,
    );
    expect(found.map(({ finding }) => finding[0]).join('')).toBe(findings);
    for (const { checked, finding } of found) expect(checked > 0).toBe(finding !== 'not checked');
  });
});

test('non-linearizable modes are faster, and more available in a partition', () => {
  const statistic = (mode: string, condition: string, metric: string, operation: string, quantile?: number) =>
    pointAt(mode, condition, '1').rows.find(
      (row) => row.metric === metric && row.operation === operation && row.quantile === quantile,
    )!.value!;
  const p90 = (mode: string) => statistic(mode, 'healthy', 'latency', 'write', 0.9);
  expect(p90('R+W<=N')).toBeLessThan(0.4 * p90('R+W>N vectors'));
  expect(p90('leader async')).toBeLessThan(0.4 * p90('leader sync'));
  const served = (mode: string) => statistic(mode, 'partition', 'availability', 'all');
  expect(served('R+W<=N')).toBe(1);
  expect(served('sloppy quorum')).toBe(1);
  expect(served('R+W>N vectors')).toBeLessThan(0.9);
});

test('control: a violated guarantee fails the point if it is expected', () => {
  const at = { mode: 'leader async', condition: 'partition' };
  const demanded = pointOf(FILE, at, { runs: 2, expect: ['linearizable(app)'] });
  expect(demanded.verdict).toBe('fail');
  expect(pointAt(at.mode, at.condition, '1').verdict).toBe('pass');
});

test('every alternative of the file can be chosen', () => {
  const parsed = load(FILE);
  expect(parsed).toMatchObject({ ok: true, sweep: [{ path: 'mode' }, { path: 'condition' }] });
  if (parsed.ok) expect(parsed.sweep.map(({ values }) => values.length)).toEqual([18, 4]);
});
