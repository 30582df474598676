/**
 * Each clock keeps its guarantees in a simulated run, and a clock with a planted bug breaks the corresponding
 * rule. Seeds are fixed.
 */
import { describe, expect, test } from 'vitest';
import {
  CLOCKS,
  type Clock,
  type ClockName,
  clockNamed,
  RULES,
  type Stamp,
} from '../../../models/clocks/stamps/clocks.js';
import { stamps, stampsWith } from '../../../models/clocks/stamps.js';
import { type Models, simulate } from '../../../src/experiment/run/simulate.js';
import { assertHolds, loadScenario } from '../../../src/host/testing/index.js';
import type { AnyModel } from '../../../src/model/index.js';
import { effort } from '../../support/effort.js';
import { hunted } from '../../support/hunted.js';
import { MS } from '../../support/scenario.js';
import { models, type Settings, scenarioOf, urlOf } from '../../support/small-scenario.js';

const P = 'nodes.node.params';
/** Clock offsets of up to 20 ms, with a TrueTime uncertainty that covers them. */
const APART: Settings = {
  duration: '2s',
  'clients.app.until': '1.9s',
  'nodes.node.clock.offset': 'uniform(0ms, 20ms)',
  [`${P}.uncertainty`]: '20ms',
};

const withModel = (model: AnyModel): Models => new Map(models).set(stamps.name, model);
const runOf = (clock: ClockName, settings: Settings = {}, using: Models = models) =>
  simulate(scenarioOf('clocks/stamps.yaml', { ...APART, [`${P}.clock`]: clock, ...settings }), using, {
    seed: '1',
    freeze: true,
  }).record;
type Run = ReturnType<typeof runOf>;

const measure = ({ measures }: Run, key: string) => measures.find((each) => each.key === key)!;
const mean = ({ values }: { readonly values: readonly number[] }) =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

const NAMES = Object.keys(CLOCKS) as readonly ClockName[];
const KEPT = NAMES.filter((name) => name !== 'wall');

describe('each clock', () => {
  test.each(NAMES)('%s is checked against its guarantees, and keeps them', (name) => {
    const { violations, rules } = runOf(name);
    expect(violations).toEqual([]);
    const informational = rules.filter((each) => each.checked > 100).map(({ rule }) => rule);
    expect(informational.toSorted()).toEqual(clockNamed(name).keeps.toSorted());
  });

  test('each rule is guaranteed by some clock', () => {
    expect(new Set(NAMES.flatMap((name) => clockNamed(name).keeps))).toEqual(new Set(RULES));
  });
});

// ---- planted mistakes

const NOWHERE = { self: 0, wall: 0, uncertainty: 0 };

/** The model with parts of one clock replaced. */
const withClock = <N extends ClockName>(
  name: N,
  parts: (typeof CLOCKS)[N] extends Clock<infer S> ? Partial<Clock<S>> : never,
): AnyModel => {
  const broken: Clock<Stamp> = { ...clockNamed(name), ...(parts as Partial<Clock<Stamp>>) };
  return stampsWith((requested) => (requested === name ? broken : clockNamed(requested)));
};

const right = stampsWith(clockNamed);
/** A restarted node remembers its number of events, but stamps as if it had none. */
const forgetful = (name: ClockName): AnyModel => ({
  ...right,
  init(durable, ctx) {
    const state = right.init(durable, ctx);
    return state.last === undefined
      ? state
      : { ...state, last: { ...state.last, stamp: clockNamed(name).start } };
  },
});

const BROKEN: readonly (readonly [rule: string, clock: ClockName, how: string, model: AnyModel])[] = [
  [
    'clock-condition',
    'lamport',
    'ignores received timestamps',
    withClock('lamport', { receipt: (last) => CLOCKS.lamport.event(last, NOWHERE) }),
  ],
  [
    'clock-condition',
    'hybrid',
    'does not take the largest time',
    withClock('hybrid', { receipt: (_last, _seen, { wall }) => ({ time: wall, count: 0 }) }),
  ],
  [
    'clock-condition',
    'hybrid',
    'does not count',
    withClock('hybrid', {
      event: (last, { wall }) => ({ time: Math.max(last.time, wall), count: 0 }),
    }),
  ],
  [
    'clock-condition',
    'vector',
    'does not join',
    withClock('vector', { receipt: (last, _seen, reading) => CLOCKS.vector.event(last, reading) }),
  ],
  [
    'concurrency',
    'vector',
    'counts all under one node',
    withClock('vector', {
      event: (last) => CLOCKS.vector.event(last, NOWHERE),
      receipt: (last, seen) => CLOCKS.vector.receipt(last, seen, NOWHERE),
    }),
  ],
  [
    'near-clocks',
    'hybrid',
    'increments the time instead of the counter',
    withClock('hybrid', {
      receipt: (last, seen, { wall }) => ({
        time: Math.max(last.time + 1, seen.time + 1, wall),
        count: 0,
      }),
    }),
  ],
  ['external-consistency', 'true-time', 'does not wait', withClock('true-time', { wait: () => 0 })],
  [
    'external-consistency',
    'true-time',
    'uses the middle of the uncertainty interval',
    withClock('true-time', {
      event: (last, { wall }) => Math.max(last + 1, wall),
      receipt: (last, _seen, { wall }) => Math.max(last + 1, wall),
    }),
  ],
];

describe('faulty clocks', () => {
  test.each(BROKEN)('%s is violated by a %s clock that %s', (rule, clock, _how, model) => {
    expect(runOf(clock, {}, withModel(model)).violations.map((each) => each.rule)).toContain(rule);
  });

  test('every rule is violated by some faulty clock', () => {
    expect(new Set(BROKEN.map(([rule]) => rule))).toEqual(new Set(RULES));
  });

  test('TrueTime violates external consistency if the clock error exceeds the declared bound', () => {
    const { violations } = runOf('true-time', { [`${P}.uncertainty`]: '5ms' });
    expect(violations.map(({ rule }) => rule)).toContain('external-consistency');
  });
});

describe('metrics', () => {
  test('a commit wait is twice the uncertainty and a nanosecond', () => {
    const wait = measure(runOf('true-time'), 'wait');
    expect(wait.values.length).toBeGreaterThan(100);
    expect(new Set(wait.values)).toEqual(new Set([40 * MS + 1]));
    expect(wait.theory).toBe(40 * MS);
    expect(new Set(measure(runOf('hybrid'), 'wait').values)).toEqual(new Set([0]));
  });

  test('wall clocks invert cause and effect only if they are skewed', () => {
    expect(mean(measure(runOf('wall'), 'inverted'))).toBeGreaterThan(0.3);
    expect(mean(measure(runOf('wall', { 'nodes.node.clock.offset': '0ms' }), 'inverted'))).toBe(0);
    for (const name of KEPT) expect(mean(measure(runOf(name), 'inverted'))).toBe(0);
  });

  test('only TrueTime orders causally unrelated writes', () => {
    expect(mean(measure(runOf('true-time'), 'misordered'))).toBe(0);
    for (const name of ['wall', 'lamport', 'hybrid', 'vector'] as const)
      expect(mean(measure(runOf(name), 'misordered'))).toBeGreaterThan(0.1);
  });

  // Kulkarni et al. 2014, corollary 1: a timestamp differs from the node's physical clock by at most the clock skew.
  test('hybrid stamps are as near to true time as clocks are', () => {
    const { values } = measure(runOf('hybrid'), 'offset');
    expect(Math.max(...values)).toBeLessThanOrEqual(20 * MS);
    expect(Math.max(...values)).toBeGreaterThan(5 * MS);
    expect(measure(runOf('lamport'), 'offset').values).toEqual([]);
  });

  test.each([3, 6])(
    'vectors of %i nodes have one pair of numbers per node, and other stamps have a constant size',
    (nodes) => {
      const largest = (name: ClockName) =>
        Math.max(...measure(runOf(name, { 'nodes.node.count': String(nodes) }), 'bytes').values);
      expect(largest('vector')).toBe(16 * nodes);
      expect([largest('lamport'), largest('hybrid')]).toEqual([8, 16]);
    },
  );
});

describe('hunts', () => {
  const FILE = 'clocks/stamps-hunt.yaml';
  /** Settings that restrict the hunt to one clock. */
  const only = (clock: ClockName): Settings => ({ 'hunt.vary': '{}', [`${P}.clock`]: clock });

  test.each(KEPT)('%s keeps its guarantees, and its conditions are reached', (clock) => {
    const { failures, unknown, missed } = hunted(FILE, only(clock), 100, { seedsMin: effort(20, 100) });
    expect({ failures, unknown, missed }).toEqual({ failures: {}, unknown: [], missed: [] });
  });

  const tested =
    (clock: ClockName, model: AnyModel, settings: Settings, runs = 60) =>
    () =>
      assertHolds(
        loadScenario(urlOf(FILE), {
          set: { ...only(clock), ...settings },
          models: { [stamps.name]: model },
        }),
        { runs, shrinkTries: 0 },
      );

  test.each(['lamport', 'hybrid', 'vector'] as const)(
    'a node that loses its %s stamp in a crash fails, and one that keeps it passes',
    (clock) => {
      // Losing a hybrid timestamp causes a violation only until the node's physical clock catches up.
      const settings = { 'hunt.kinds': '[crash]', 'nodes.node.clock.offset': 'uniform(0ms, 1s)' };
      expect(tested(clock, forgetful(clock), settings)).toThrow(/clock-condition/);
      expect(tested(clock, right, settings, effort(15, 60))).not.toThrow();
    },
  );

  test('TrueTime fails if its clocks may jump', () => {
    const settings = { 'hunt.kinds': '[clock]' };
    const unassuming: AnyModel = { ...stamps, assumes: () => ({}) };
    // Stamps that fall behind break both rules, and either may be seen first.
    expect(tested('true-time', unassuming, settings)).toThrow(/external-consistency|clock-condition/);
  });
});
