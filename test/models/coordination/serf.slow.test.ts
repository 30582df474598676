/**
 * Replays measurements of serf 0.9.4 with memberlist 0.2.2 and the profile `lan`. The tolerances are 0.7 s for medians
 * of detection, 0.1 s for medians of spread, and a factor of 2 for counts. Healing times are compared by their range.
 */
import { expect, test } from 'vitest';
import { expectRightOrKnown } from '../../support/known.mjs';
import { median, type Run, runs, type Setup, valuesOf } from './membership.js';

const DETECTION = 0.7;
const SPREAD = 0.1;
const HALVES = 'split([g/1, g/2, g/3, g/4, g/5, g/6], [g/7, g/8, g/9, g/10, g/11, g/12])';

function expectMedian(values: readonly number[], measured: number, tolerance: number): void {
  expect(Math.abs(median(values) - measured)).toBeLessThanOrEqual(tolerance);
}

function expectBetween(value: number, low: number, high: number): void {
  expect(value).toBeGreaterThanOrEqual(low);
  expect(value).toBeLessThanOrEqual(high);
}

const crashes = (count: number, params = 'like: serf@0.9') =>
  runs(60, { count, params, seconds: 35, faults: '{ at: 20s, crash: g/1 }' });
const pauses = (seconds: number) =>
  runs(30, { seconds: 30 + seconds, faults: `{ at: 20s, for: ${seconds}s, pause: g/1 }` });
const partitions = (seconds: number, more: Partial<Setup> = {}) =>
  runs(20, {
    seconds: 50 + seconds,
    faults: `{ at: 20s, for: ${seconds}s, partition: '${HALVES}' }`,
    ...more,
  });
const losses = (percent: number) =>
  runs(9, { seconds: 120, faults: `{ at: 0s, degrade: g, loss: ${percent}% }` });
const byOwnSide = ({ verdicts }: Run) =>
  verdicts.filter(({ observer, member }) => observer < 6 === member < 6);
const suspicionLengths = (all: readonly Run[]) =>
  all.map((run) => run.values('detection')[0]! - run.values('suspicion')[0]!);

test('a crash among 5 members', () => {
  const all = crashes(5);
  expectMedian(valuesOf(all, 'suspicion'), 1.6, DETECTION);
  expectMedian(valuesOf(all, 'detection'), 5.6, DETECTION);
  expectMedian(valuesOf(all, 'full-detection'), 5.8, DETECTION);
  expect(median(suspicionLengths(all))).toBeCloseTo(4, 2);
});

test('a crash among 12 members', () => {
  const all = crashes(12);
  expectMedian(valuesOf(all, 'suspicion'), 2.1, DETECTION);
  expectMedian(valuesOf(all, 'detection'), 6.4, DETECTION);
  expectMedian(valuesOf(all, 'dissemination'), 0.18, SPREAD);
  expect(median(suspicionLengths(all))).toBeCloseTo(4.32, 2);
});

test('negative control: without rounds of gossip, a verdict spreads too slowly', () => {
  const all = crashes(12, 'like: serf@0.9, gossipInterval: none');
  expect(median(valuesOf(all, 'dissemination'))).toBeGreaterThan(0.18 + SPREAD);
});

test('a member that is paused for 20 s is declared failed, and returns at once', () => {
  const all = pauses(20);
  expectMedian(valuesOf(all, 'detection'), 6.1, DETECTION);
  expectMedian(valuesOf(all, 'rejoin'), 0.2, SPREAD);
  expect(all.flatMap(({ verdicts }) => verdicts.filter(({ member }) => member !== 0))).toEqual([]);
});

test('pauses of 4 s and 5 s are survived, and a pause of 8 s rarely is', () => {
  const failedShare = (seconds: number) =>
    pauses(seconds).filter((run) => run.verdicts.length > 0).length / 30;
  expect([failedShare(4), failedShare(5)]).toEqual([0, 0]);
  expect(failedShare(8)).toBeGreaterThan(0.5);
});

test.each(['g/1, others(g/1)', 'others(g/1), g/1'])(
  'a member behind one-way(%s) harms nobody else',
  (ends) => {
    const all = runs(9, { seconds: 110, faults: `{ at: 20s, for: 90s, partition: 'one-way(${ends})' }` });
    expectBetween(median(valuesOf(all, 'full-detection')), 5.6, 7.7);
    const times = all.map(({ verdicts }) =>
      verdicts.filter(({ observer }) => observer === 0).map(({ at }) => at - 20),
    );
    const gaps = times.map((own) => own.slice(1).map((at, i) => at - own[i]!));
    expectBetween(median(times.map(([first]) => first!)), 27, 28);
    expectMedian(
      gaps.map(([first]) => first!),
      4,
      DETECTION,
    );
    expectMedian(
      gaps.flatMap((own) => own.slice(1)),
      8,
      DETECTION,
    );
    const byOthers = all.flatMap(({ changes }) =>
      changes.filter(({ observer, at }) => observer !== 0 && at < 110),
    );
    expect(byOthers.filter(({ kind, member }) => kind === 'failed' && member !== 0)).toEqual([]);
    expect(byOthers.filter(({ kind }) => kind === 'alive')).toEqual([]);
  },
);

test('a member whose UDP is blocked is never suspected, but only because TCP answers', () => {
  const setup = { seconds: 100, faults: '{ at: 10s, for: 90s, degrade: g/1, message: udp, loss: 100% }' };
  expect(runs(3, setup).flatMap(({ changes }) => changes)).toEqual([]);
  expect(runs(1, { ...setup, params: '' })[0]!.verdicts).not.toEqual([]);
});

test('a loss of 30 % fails 125 probes and causes no verdict', () => {
  const all = losses(30);
  expectBetween(median(all.map(({ failedProbes }) => failedProbes)), 125 / 2, 125 * 2);
  expect(median(all.map(({ verdicts }) => verdicts.length))).toBe(0);
});

test('a loss of 50 % fails 133 probes', () => {
  expectBetween(median(losses(50).map(({ failedProbes }) => failedProbes)), 133 / 2, 133 * 2);
});

// The accuracy page reports how the next two cases differ. Serf was measured once at each loss.
test('a loss of 10 % fails no probe', () => {
  const all = losses(10);
  const failed = median(all.map(({ failedProbes }) => failedProbes));
  expectRightOrKnown('serf/a loss of 10 %', failed === 0 ? undefined : `${failed} failed probes`);
  expect(all.flatMap(({ verdicts }) => verdicts)).toEqual([]);
});

test('a loss of 50 % causes 7 false positives', () => {
  const count = median(valuesOf(losses(50), 'false-positives'));
  const isNear = count >= 7 / 2 && count <= 7 * 2;
  expectRightOrKnown('serf/a loss of 50 %', isNear ? undefined : `${count} false positives`);
});

test('a partition of 60 s', () => {
  const all = partitions(60);
  expectMedian(valuesOf(all, 'detection'), 5.6, DETECTION);
  expectBetween(median(valuesOf(all, 'full-detection')), 12.1, 16.8);
  expectBetween(median(valuesOf(all, 'rejoin')), 0.5, 9.3);
  expect(all.map(({ verdicts }) => verdicts.length)).toEqual(all.map(() => 72));
  expect(all.flatMap(byOwnSide)).toEqual([]);
});

test('a partition of 240 s', () => {
  const all = partitions(240);
  expectBetween(median(valuesOf(all, 'rejoin')), 0.55, 1.1);
  expect(all.flatMap(byOwnSide)).toEqual([]);
});

test('after a partition of 10 s, members are briefly declared failed by their own side', () => {
  const all = partitions(10);
  expectBetween(median(valuesOf(all, 'rejoin')), 0.9, 6.1);
  const victims = all.map((run) => new Set(byOwnSide(run).map(({ member }) => member)).size);
  expectBetween(median(victims), 1, 7);
  // Serf showed the effect in each of 8 runs.
  expect(victims.filter((count) => count > 0).length).toBeGreaterThanOrEqual((7 / 8) * all.length);
  expect(all.flatMap(byOwnSide).filter(({ at }) => at < 30)).toEqual([]);
  const lengths = all.flatMap((run) =>
    byOwnSide(run).map(({ at, observer, member }) => {
      const later = run.changes.filter((each) => each.at >= at && each.kind === 'alive');
      return later.find((each) => each.observer === observer && each.member === member)!.at - at;
    }),
  );
  expect(median(lengths)).toBeLessThan(0.5);
  for (const [i, run] of all.entries())
    expect(run.values('false-positives')[0]).toBeGreaterThanOrEqual(victims[i]!);
});

test('negative control: without reconnection, a long partition never heals', () => {
  expect(valuesOf(partitions(60, { params: 'like: serf@0.9, reconnectInterval: none' }), 'rejoin')).toEqual(
    [],
  );
});

test.each([
  [5, 0.2],
  [12, 0.36],
])('a user event reaches all of %i members', (count, measured) => {
  const more = 'clients: { c: { target: g, arrivals: "trace([2s])", operations: { write: 100% } } }';
  const times = valuesOf(runs(60, { count, seconds: 4, more }), 'event-spread');
  expect(times).toHaveLength(60);
  expectMedian(times, measured, SPREAD);
});
