/** The decisions of the autoscaler agree with those measured with Kubernetes 1.34.3. */
import { describe, expect, test } from 'vitest';
import { nodeReadings } from '../../../models/scaling/autoscaler/readings.js';
import { largest, recommend } from '../../../models/scaling/autoscaler/recommend.js';
import type { Spec } from '../../../models/scaling/autoscaler/spec.js';
import { type Behavior, decide, emptyMemory } from '../../../models/scaling/autoscaler/stabilise.js';
import type { Instance } from '../../../src/model/index.js';
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';

function behaviorOf(text: string): Behavior {
  const { scenario } = evaluated(`
duration: 1s
nodes:
  api: { model: service }
  hpa: { model: scaling/autoscaler, params: { group: api, spec: { maxReplicas: 60, behavior: ${text} } } }`);
  return (scenario.nodes[1]!.params.spec as { value: Spec }).value.behavior!;
}

interface Sequence {
  readonly start: number;
  readonly behavior?: string;
  /** The demand of each metric in pods; `undefined` if the metric fails. */
  readonly demand: (t: number) => number | readonly (number | undefined)[];
  readonly restartAt?: number;
  readonly byHand?: readonly [at: number, replicas: number];
}

/** The changes in the first ten minutes, as `replicas@seconds`. */
function changesOf({ start, behavior, demand, restartAt, byHand }: Sequence): string {
  const rules = { min: 1, max: 60, behavior: behavior === undefined ? undefined : behaviorOf(behavior) };
  const changes = [];
  let current = start;
  let memory = emptyMemory();
  for (let t = 0; t <= 600; t += 15) {
    if (t === restartAt) memory = emptyMemory();
    if (t === byHand?.[0]) current = byHand[1];
    const counts = { current, existing: current, ready: current };
    const each = [demand(t)]
      .flat()
      .map((value) => value && recommend({ kind: 'average', value }, 1, counts, 0.1));
    const next = decide(memory, t * S, current, largest(each, current), rules);
    if (next !== current) changes.push(`${next}@${t}`);
    current = next;
  }
  return changes.join(' ');
}

const policy = (type: string, value: number, period: number) =>
  `policies: [{ type: ${type}, value: ${value}, periodSeconds: ${period} }]`;
const NO_WINDOW = 'stabilizationWindowSeconds: 0';
const spike = (t: number) => (t === 0 ? 40 : 2);
const dip = (t: number) => (t < 30 ? 4 : t < 60 ? 3 : 10);

test.each<[string, Sequence, string]>([
  ['A1', { start: 1, demand: () => 20 }, '4@0 8@15 16@30 20@45'],
  ['A2', { start: 1, behavior: '{}', demand: () => 20 }, '5@0 10@15 20@30'],
  ['A3', { start: 2, demand: spike }, '4@0 8@15 16@30 32@45 40@60 2@300'],
  ['A4', { start: 2, behavior: '{}', demand: spike }, '6@0 2@300'],
  [
    'A5',
    { start: 2, behavior: `{ scaleUp: { ${policy('Pods', 2, 60)} } }`, demand: (t) => (t < 30 ? 3 : 20) },
    '3@0 4@30 5@60 6@90 7@120',
  ],
  [
    'A6',
    {
      start: 10,
      behavior: `{ scaleUp: { ${policy('Pods', 2, 60)} }, scaleDown: { ${NO_WINDOW} } }`,
      demand: (t) => (t < 15 ? 2 : 20),
    },
    '2@0 12@15 14@75 16@135',
  ],
  [
    'A7',
    { start: 15, behavior: `{ scaleDown: { ${policy('Percent', 10, 15)}, ${NO_WINDOW} } }`, demand: () => 1 },
    '13@0 11@15 9@30 8@45 7@60 6@75 5@90 4@105 3@120 2@135 1@150',
  ],
  [
    'A8',
    {
      start: 10,
      behavior: `{ scaleUp: { ${policy('Pods', 2, 300)} }, scaleDown: { ${NO_WINDOW} } }`,
      demand: dip,
    },
    '4@0 3@30 6@60 8@360',
  ],
  [
    'A8 with a long period down',
    {
      start: 10,
      behavior: `{ scaleUp: { ${policy('Pods', 2, 300)} }, scaleDown: { ${NO_WINDOW}, ${policy('Percent', 100, 300)} } }`,
      demand: dip,
    },
    '4@0 3@30 10@60',
  ],
  [
    'A9',
    { start: 2, behavior: '{ scaleUp: { stabilizationWindowSeconds: 60 } }', demand: () => 10 },
    '6@60 10@75',
  ],
  ['A10', { start: 10, demand: () => 2, restartAt: 210 }, '2@510'],
  ['A10 with behavior', { start: 10, behavior: '{}', demand: () => 2, restartAt: 210 }, '2@510'],
  ['A11', { start: 5, demand: (t) => (t < 15 ? [5, 5] : [2, t < 360 ? undefined : 2]) }, '2@360'],
  ['A12', { start: 10, demand: () => 10, byHand: [30, 3] }, '6@30 10@45'],
  ['A12 upwards', { start: 10, demand: () => 10, byHand: [30, 20] }, '10@30'],
])('sequence %s', (_, sequence, expected) => {
  // Only the first changes of the slow sequences were measured.
  expect(`${changesOf(sequence)} `.slice(0, expected.length + 1)).toBe(`${expected} `);
});

describe('single decisions', () => {
  const NOW = 1000 * S;
  type Pods = readonly [
    count: number,
    pod: Pick<Instance, 'phase' | 'startedAt' | 'changedAt'>,
    value?: number | undefined,
  ];
  const old = (count: number, value?: number): Pods => [
    count,
    { phase: 'ready', startedAt: 0, changedAt: 0 },
    value,
  ];
  const starting = (count: number): Pods => [
    count,
    { phase: 'starting', startedAt: NOW - 25 * S, changedAt: NOW - 25 * S },
    0,
  ];
  const pending = (count: number): Pods => [count, { phase: 'pending', startedAt: Infinity, changedAt: NOW }];
  const turnedUnready = (age: number): Pods => [
    2,
    { phase: 'unready', startedAt: NOW - age * S, changedAt: NOW - S },
    100,
  ];

  function decision(current: number, groups: readonly Pods[], { target = 50, isCpu = true } = {}) {
    const pods = groups.flatMap(([count, pod, value]) =>
      Array.from({ length: count }, () => ({ ...pod, value })),
    );
    const byNode = new Map(
      pods.flatMap(({ value }, node) => (value === undefined ? [] : [[node, value] as const])),
    );
    const nodes = nodeReadings(
      pods.map((pod, node) => ({ ...pod, node })),
      { from: NOW - 20 * S, byNode },
      NOW,
      isCpu,
    );
    return recommend(
      { kind: 'nodes', isOfRequest: isCpu, nodes },
      target,
      { current, existing: pods.length, ready: 0 },
      0.1,
    );
  }

  test('B1: the tolerance includes its ends, and CPU is rounded down', () => {
    expect([89, 90, 110.9, 111].map((value) => decision(10, [old(10, value)], { target: 100 }))).toEqual([
      9, 10, 10, 12,
    ]);
  });
  test('B2: starting pods count as idle in a scale-up', () => {
    expect([100, 150].map((value) => decision(8, [old(4, value), starting(4)]))).toEqual([8, 12]);
  });
  test('B3: pending pods are left out of a scale-down, and missing pods count as busy', () => {
    expect([pending(6), old(6)].map((rest) => decision(10, [old(4, 40), rest]))).toEqual([4, 10]);
  });
  test('B4: starting pods are left out of a scale-down', () => {
    expect(decision(10, [old(4, 10), starting(6)])).toBe(1);
  });
  test('B5: missing pods damp both directions', () => {
    expect([10, 100].map((value) => decision(10, [old(8, value), old(2)]))).toEqual([6, 16]);
    expect(decision(10, [old(8, 10), old(2)], { isCpu: false })).toBe(4);
  });
  test('B6: an old pod that turns unready still counts', () => {
    expect([120, 900].map((age) => decision(4, [old(2, 100), turnedUnready(age)]))).toEqual([4, 8]);
  });
  test('B7: a Value metric multiplies the ready pods', () => {
    const rules = { min: 1, max: 60, behavior: behaviorOf(`{ scaleDown: { ${NO_WINDOW} } }`) };
    const of = (ready: number) =>
      recommend({ kind: 'value', value: 2 }, 1, { current: 10, existing: 10, ready }, 0.1);
    expect([3, 0].map((ready) => decide(emptyMemory(), 0, 10, of(ready), rules))).toEqual([6, 1]);
  });
  test('B8 to B10: surge pods count', () => {
    expect([60, 80].map((value) => decision(10, [old(10, value), starting(3)]))).toEqual([10, 16]);
    expect(decision(10, [old(13, 44)])).toBe(12);
    expect(
      recommend({ kind: 'average', value: 12.5 }, 1, { current: 10, existing: 13, ready: 13 }, 0.1),
    ).toBe(13);
  });
  test('a tolerance in behavior applies to its direction alone', () => {
    const { up, down } = behaviorOf('{ scaleUp: { tolerance: 0.01 } }')!;
    expect([up.tolerance, down.tolerance]).toEqual([0.01, undefined]);
    const counts = { current: 20, existing: 20, ready: 20 };
    const sizeAt = (value: number) => recommend({ kind: 'value', value }, 1, counts, 0.01, 0.1);
    expect([sizeAt(1.08), sizeAt(0.92)]).toEqual([22, 20]);
  });
});
