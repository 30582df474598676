/** Convergence: replicas agree within a time limit after the last write and the last fault, and keep agreeing. */
import { describe, expect, test } from 'vitest';
import { evaluateConvergence } from '../../../src/analysis/check/converges.js';
import type { ContentsRecord, FaultRecord, RunRecord } from '../../../src/analysis/run-record.js';
import { fault, record, scenario } from '../../support/runs.js';
import { type Brief, MS } from '../operations.js';

type Member = ContentsRecord['members'][number];

/** A member, given as its state over time in ms. */
const member = (
  index: number,
  held: Readonly<Record<number, string>>,
  parts: Partial<Member> = {},
): Member => {
  const series = Object.entries(held).map(([at, digest]) => ({ at: Number(at) * MS, digest }));
  return { node: `db/${index}`, series, out: undefined, last: series.at(-1)!.digest, ...parts };
};

/** Evaluates a run of one second, sampled every 10 ms. */
function evaluated(
  members: readonly Member[],
  parts: Partial<RunRecord> = {},
  briefs: readonly Brief[] = [],
  overrides: Partial<ContentsRecord> = {},
) {
  const contents = [{ group: 'db', every: 10 * MS, requestedAt: 0, members, ...overrides }];
  const expectation = { kind: 'converges', text: '', group: 'db', within: 100 * MS } as const;
  return evaluateConvergence(expectation, {
    scenario: scenario(),
    record: record('1', briefs, { contents, ...parts }),
  });
}

const write = (at: number, took = 1, outcome: 'ok' | 'info' | 'fail' = 'ok'): Brief => ({
  f: 'write',
  at,
  took,
  outcome,
});
const cut = (from: number, to: number, nodes: readonly string[] = ['db/3']): FaultRecord => ({
  ...fault(1),
  text: 'a cut',
  from: from * MS,
  to: to * MS,
  nodes,
});
const same = (held: Readonly<Record<number, string>>) => [1, 2, 3].map((index) => member(index, held));

describe('convergence', () => {
  test('members that each hold only a part of the data are not said to be cut off', () => {
    const parts = [1, 2, 3].map((index) => member(index, { 0: 'a' }, { last: undefined }));
    expect(JSON.stringify(evaluated(parts))).toContain('no running member of db holds all of the data');
  });

  test('members must agree within the limit after the last write', () => {
    expect(evaluated(same({ 0: 'a' }))).toMatchObject({ verdict: 'pass', checked: 3, value: 0 });
    const late = (at: number) => [...same({ 0: 'a', 300: 'b' }).slice(1), member(1, { 0: 'a', [at]: 'b' })];
    expect(evaluated(late(380), {}, [write(299)])).toMatchObject({ verdict: 'pass', value: 80 * MS });
    expect(evaluated(late(450), {}, [write(299)])).toMatchObject({ verdict: 'fail', at: 400 * MS });
  });

  test('reads and failed writes do not extend the deadline; a write of unknown outcome may take effect at any time', () => {
    const late = [...same({ 0: 'a', 300: 'b' }).slice(1), member(1, { 0: 'a', 450: 'b' })];
    expect(evaluated(late, {}, [{ f: 'read', at: 380 }, write(380, 1, 'fail')]).verdict).toBe('fail');
    expect(evaluated(late, {}, [write(300, 60, 'info')]).verdict).toBe('pass');
  });

  test('a request that arrived late may have changed the state late', () => {
    const late = [...same({ 0: 'a', 300: 'b' }).slice(1), member(1, { 0: 'a', 450: 'b' })];
    expect(evaluated(late, {}, [write(200, 50, 'info')]).verdict).toBe('fail');
    expect(evaluated(late, {}, [write(200, 50, 'info')], { requestedAt: 380 * MS }).verdict).toBe('pass');
  });

  test('the limit starts after the last fault and the work that it delayed', () => {
    const late = [...same({ 0: 'b' }).slice(1), member(1, { 0: 'a', 580: 'b' })];
    expect(evaluated(late, { faults: [cut(100, 500)] }).verdict).toBe('pass');
    expect(evaluated(late, { faults: [cut(100, 450)] }).verdict).toBe('fail');
    expect(evaluated(late, { faults: [{ ...cut(100, 450), settledAt: 520 * MS }] }).verdict).toBe('pass');
    // A fault that never ends has no recovery time.
    expect(evaluated(late, { faults: [cut(100, 500), cut(400, 1000)] }).verdict).toBe('pass');
    expect(evaluated(late, { faults: [cut(100, 1000)] }).verdict).toBe('fail');
  });

  test('members must not diverge again', () => {
    const apart = [...same({ 0: 'a' }).slice(1), member(1, { 0: 'a', 700: 'b', 720: 'a' })];
    expect(evaluated(apart)).toMatchObject({ verdict: 'fail', at: 700 * MS });
    expect(evaluated(apart).reason).toMatch(/700 ms after the start.* db\/1 .*differed/);
  });
});

describe('which members are compared', () => {
  const odd = (parts: Partial<Member>) => [
    member(1, { 0: 'a' }),
    member(2, { 0: 'a' }),
    member(3, { 0: 'b' }, parts),
  ];

  test('members that are up and reachable are compared', () => {
    expect(evaluated(odd({})).verdict).toBe('fail');
    for (const out of ['down', 'paused', 'cut off'] as const)
      expect(evaluated(odd({ out }))).toMatchObject({ verdict: 'pass', checked: 2 });
    expect(evaluated(odd({ out: 'no replica' }))).toMatchObject({ verdict: 'pass', checked: 2 });
    expect(evaluated(odd({ last: undefined }))).toMatchObject({ verdict: 'pass', checked: 2 });
  });

  test('members under a fault at the end of the run are excluded', () => {
    const faults = (kind: string) => [{ ...cut(400, 1000), kind }];
    expect(evaluated(odd({}), { faults: faults('slow') }).verdict).toBe('pass');
    // A partition excludes only the members that it cuts off, not all the nodes that it names.
    expect(evaluated(odd({}), { faults: faults('partition') }).verdict).toBe('fail');
  });

  test('nothing is checked if fewer than a majority of members remain', () => {
    const alone = [
      member(1, { 0: 'a' }),
      member(2, { 0: 'a' }, { out: 'down' }),
      member(3, { 0: 'b' }, { out: 'down' }),
    ];
    expect(evaluated(alone)).toMatchObject({ verdict: 'fail', checked: 0 });
  });
});

test('nothing is checked if too little of the run remains', () => {
  expect(evaluated(same({ 0: 'a' }), {}, [write(950)])).toMatchObject({
    verdict: 'fail',
    checked: 0,
    reason:
      'nothing was checked: the run ends 49.0 ms after the last write, but convergence may take 100 ms; increase the duration, stop the clients earlier (until), or end the faults earlier',
  });
  expect(evaluated(same({ 0: 'a' }), {}, [{ f: 'write', at: 100, open: true }]).checked).toBe(0);
});

test('the explanation shows the first difference', () => {
  const held = (index: number, last: Member['last']) => member(index, { 0: JSON.stringify(last) }, { last });
  const entries = [
    ['x', 1],
    ['y', 2],
  ];
  const apart = [
    held(1, entries),
    held(2, entries),
    held(3, [
      ['x', 1],
      ['y', 3],
    ]),
  ];
  const { at, reason } = evaluated(apart, {}, [write(200)]);
  expect(at).toBe(310 * MS);
  expect(reason).toMatch(/109 ms .*write \(0\.201 s\), db\/3 .* db\/1 and 1 other.* 100 ms.* db\/3 .* 0 s\./);
  expect(reason).toMatch(/db\/3 has \["y",3\] at \[1\].* db\/1 has \["y",2\]/);
});
