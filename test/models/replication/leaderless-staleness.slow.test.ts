/**
 * The simulated store against the WARS model: the share of reads that see a write t after it was acknowledged, and
 * how long reads and writes take.
 *
 * Both sample the same distribution, so fractions must agree within 3.5 standard errors of their difference. The 30
 * comparisons together have a false alarm rate of 1.4 %. Seeds are fixed.
 */
import { describe, expect, test } from 'vitest';
import type { Sample } from '../../../src/analysis/metrics/sample.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import type { WarsResult } from '../../../src/analysis/stats/theory/wars.js';
import { kStaleness, wars } from '../../../src/analysis/stats/theory.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import type { Distribution } from '../../../src/language/distributions/index.js';
import { once } from '../../support/once.js';
import { models, scenarioOf } from '../../support/small-scenario.js';

const MS = 1_000_000;
const ERRORS = 3.5;
const TRIALS = 50_000;
const param = (name: string) => `nodes.db.params.${name}`;

const theory = once((file: string, r: number, w: number): WarsResult => {
  const { params } = scenarioOf(file).nodes[0]!;
  const leg = (name: string) => (params[name] as { readonly distribution: Distribution }).distribution;
  return wars({
    replicas: 3,
    r,
    w,
    write: leg('writeDelay'),
    ack: leg('ackDelay'),
    read: leg('readDelay'),
    response: leg('responseDelay'),
    trials: TRIALS,
  });
});

/** The difference between an observed fraction and that of the WARS trials, in standard errors. */
function apart(share: number, of: number, expected: number): number {
  const spread = Math.max(expected * (1 - expected), 1 / TRIALS);
  return Math.abs(share - expected) / Math.sqrt(spread * (1 / of + 1 / TRIALS));
}

/** All zeros and ones of a share. Most of them are only counted. */
const outcomesOf = ({ values, bins = [] }: Sample): number[] =>
  values.concat(...bins.map(({ count, sum }) => Array<number>(count).fill(sum / count)));

describe('t-visibility', () => {
  const FILE = 'replication/quorum-visibility.yaml';
  const AFTER_MS = [0, 1, 5, 20];
  /** The fraction of consistent reads, keyed by the time since the acknowledgement in ms. */
  const measured = once((r: number, w: number) => {
    const settings = {
      [param('r')]: String(r),
      [param('w')]: String(w),
      'clients.app.arrivals': 'poisson(1200/s)',
      'clients.app.keys': 'uniform(50000)',
      [param('probeAfter')]: `[${AFTER_MS.map((ms) => `${ms}ms`).join(', ')}]`,
      duration: '15s',
    };
    const { measures } = simulate(scenarioOf(FILE, settings), models, { seed: '1' }).record;
    const probes = measures.filter(({ after }) => after !== undefined);
    return new Map(
      probes.map((each) => [
        each.after! / MS,
        { share: mean(outcomesOf(each)), of: outcomesOf(each).length },
      ]),
    );
  });

  test.each([
    [1, 1],
    [1, 2],
    [2, 1],
    [2, 2],
  ])('R = %i, W = %i', { timeout: 60_000 }, (r, w) => {
    const model = theory(FILE, r, w);
    const shares = measured(r, w);
    expect([...shares.keys()]).toEqual(AFTER_MS);
    for (const ms of AFTER_MS) {
      const { share, of } = shares.get(ms)!;
      expect(of).toBeGreaterThan(4000);
      expect(apart(share, of, model.consistentAt(ms * MS).value), `${share} at ${ms} ms`).toBeLessThan(
        ERRORS,
      );
    }
  });

  test('the file itself probes at eight times', () => {
    const short = scenarioOf(FILE, { duration: '2s', 'clients.app.until': '1s' });
    const { measures } = simulate(short, models, { seed: '1' }).record;
    const times = measures.flatMap(({ after }) => (after === undefined ? [] : [after / MS]));
    expect(times).toEqual([0, 1, 2, 5, 10, 20, 50, 100]);
  });

  test('control: another quorum does not match', { timeout: 60_000 }, () => {
    const { share, of } = measured(1, 1).get(5)!;
    expect(apart(share, of, theory(FILE, 1, 2).consistentAt(5 * MS).value)).toBeGreaterThan(2 * ERRORS);
    expect(apart(share, of, theory(FILE, 1, 1).consistentAt(7 * MS).value)).toBeGreaterThan(ERRORS);
  });
});

describe('latency', () => {
  const FILE = 'replication/quorum-price.yaml';
  const latencies = (r: number, w: number) => {
    const settings = {
      [param('r')]: String(r),
      [param('w')]: String(w),
      duration: '20s',
      'clients.app.history': 'true',
      'clients.app.until': '18s',
    };
    const { clients } = simulate(scenarioOf(FILE, settings), models, { seed: '1' }).record;
    return (f: string) =>
      clients[0]!.operations
        .filter((each) => each.f === f && each.outcome === 'ok')
        .map(({ invokedAt, completedAt }) => completedAt! - invokedAt);
  };
  const beyond = (all: readonly number[], at: number) => all.filter((each) => each > at).length / all.length;

  test.each([
    [1, 1],
    [2, 2],
    [3, 3],
  ])('R = %i, W = %i', { timeout: 60_000 }, (r, w) => {
    const model = theory(FILE, r, w);
    const of = latencies(r, w);
    const reads = of('read');
    const writes = of('write');
    for (const p of [0.5, 0.9, 0.99]) {
      expect(apart(beyond(reads, model.readLatency(p).value), reads.length, 1 - p)).toBeLessThan(ERRORS);
      expect(apart(beyond(writes, model.writeLatency(p).value), writes.length, 1 - p)).toBeLessThan(ERRORS);
    }
    expect(apart(beyond(writes, 0.8 * model.writeLatency(0.5).value), writes.length, 0.5)).toBeGreaterThan(
      ERRORS,
    );
  });
});

describe('k-staleness', () => {
  const FILE = 'replication/quorum-versions.yaml';
  const shares = (r: number, w: number, send = 'random') => {
    const settings = { [param('r')]: String(r), [param('w')]: String(w), [param('sendTo')]: send };
    const { measures } = simulate(scenarioOf(FILE, settings), models, { seed: '1' }).record;
    const of = (key: string) => outcomesOf(measures.find((each) => each.key === key)!);
    return { stale: of('stale'), within: (k: number) => of(`within-${k}`) };
  };
  /** Reads between two writes see the same copies, so this many of them conservatively count as one sample. */
  const ALIKE = 4;
  const off = (values: readonly number[], expected: number) =>
    Math.abs(mean(values) - expected) /
    Math.sqrt((ALIKE * Math.max(expected * (1 - expected), 1e-4)) / values.length);

  test.each([
    [1, 1],
    [1, 2],
    [2, 1],
  ])('R = %i, W = %i', { timeout: 60_000 }, (r, w) => {
    const { stale, within } = shares(r, w);
    expect(stale.length).toBeGreaterThan(3000);
    const theoryOf = (k: number) => kStaleness({ replicas: 3, r, w, k });
    expect(off(stale, 1 - theoryOf(1))).toBeLessThan(ERRORS);
    for (const k of [2, 3, 5, 10]) expect(off(within(k), theoryOf(k)), `k = ${k}`).toBeLessThan(ERRORS);
    expect(off(stale, 1 - kStaleness({ replicas: 4, r, w, k: 1 }))).toBeGreaterThan(ERRORS);
  });

  test.each(['all', 'quorum'])(
    'control: with %s, writes reach every replica, and the theory does not match',
    (send) => {
      const { stale } = shares(1, 1, send);
      expect(mean(stale)).toBe(0);
      expect(off(stale, 1 - kStaleness({ replicas: 3, r: 1, w: 1, k: 1 }))).toBeGreaterThan(ERRORS);
    },
  );
});
