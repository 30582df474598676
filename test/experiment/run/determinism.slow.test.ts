/** The determinism check accepts identical runs, and reports each kind of nondeterminism at the first differing event. */
import { describe, expect, test } from 'vitest';
import { determinismText } from '../../../reports/pages/determinism-page.js';
import type { EventDifference } from '../../../src/analysis/results/determinism.js';
import { Comparing } from '../../../src/experiment/run/determinism/compare.js';
import { fingerprint } from '../../../src/experiment/run/determinism/content.js';
import { Recording } from '../../../src/experiment/run/determinism/recording.js';
import { compareRuns } from '../../../src/experiment/run/determinism.js';
import { createFastQueue } from '../../../src/kernel/queue/fast.js';
import { createWatchedKernel, type EventWatch } from '../../../src/kernel/watched.js';
import type { AnyModel } from '../../../src/model/index.js';
import { chaos, models as raft } from '../../models/consensus/raft-scenarios.js';
import { effort } from '../../support/effort.js';
import { MS, nodeGroup, S, scenario } from '../../support/scenario.js';
import { models as builtin, scenarioOf, shipped } from '../../support/small-scenario.js';
import { type Ctx, modelOf } from '../../support/world.js';

/** `Math.random`, which models must not use. It is accessed indirectly so that it is not copied as an example. */
const unseededRandom = Reflect.get(Math, 'random') as () => number;

type Handlers = Parameters<typeof modelOf>[0];
const models = (model: AnyModel) => new Map([[model.name, model]]);
const three = scenario({ duration: S, nodes: [nodeGroup({ name: 'db', model: 'test/probe', count: 3 })] });

/** Three nodes that tick every 10 ms. From 100 ms on, node 2 calls `misbehave` at each tick. */
function ticking(misbehave: (state: { ticks: number }, ctx: Ctx) => void, more: Handlers = {}): AnyModel {
  return modelOf(
    {
      tick(state: { ticks: number }, _m: unknown, ctx: Ctx) {
        state.ticks += 1;
        ctx.setTimer({ kind: 'tick' }, 10 * MS);
        ctx.broadcast({ kind: 'hello', ticks: state.ticks });
        if (ctx.self === 1 && state.ticks >= 10) misbehave(state, ctx);
      },
      hello: () => {},
      odd: () => {},
      other: () => {},
      ...more,
    },
    {
      init(_d: unknown, ctx: Ctx) {
        ctx.setTimer({ kind: 'tick' }, 10 * MS);
        return { ticks: 0 };
      },
    },
  );
}

/** The first event that differs between two runs of the model. */
function difference(model: AnyModel): EventDifference {
  const { same, comparisons } = compareRuns(three, models(model), '1', { against: ['again'] });
  expect(same).toBe(false);
  const found = comparisons[0]!.difference!;
  if (found.kind !== 'event') throw new Error(`not an event: ${JSON.stringify(found)}`);
  return found;
}

const tenth = { at: 100 * MS, text: 'timer tick of db/2' };

describe('runs are the same', () => {
  test('for Raft under all faults: when repeated, with the other event queue, and with freezing', () => {
    const result = compareRuns(chaos({ reads: 'lease' }), raft(), '2', {
      against: ['again', 'heap', 'freeze'],
    });
    expect(result.comparisons.map(({ difference: found }) => found)).toEqual([null, null, null]);
    expect(result.same).toBe(true);
    expect(result.events).toBeGreaterThan(50_000);
    expect(result.eventsKept).toBe(result.events);
  });

  test('for a model that draws from its own stream, and for one that does nothing', () => {
    const drawing = ticking((_state, ctx) => ctx.after(ctx.random() * MS, { kind: 'odd' }));
    expect(compareRuns(three, models(drawing), '1').same).toBe(true);
    expect(compareRuns(three, models(modelOf({})), '1')).toMatchObject({ same: true, events: 0 });
  });

  test.each(['designs/web-stack.yaml', ...shipped.filter((_, i) => i % effort(30, 1) === 0)])(
    'for the beginning of %s, whatever its bounds record',
    (file) => {
      const short = { ...scenarioOf(file), maxEvents: 4000 };
      expect(compareRuns(short, builtin, '1', { against: ['again'] }).comparisons[0]!.difference).toBe(null);
    },
  );
});

describe('the first event that differs', () => {
  test('differs in time after a random delay, and names the event that scheduled it', () => {
    const misbehave = ticking((_state, ctx) =>
      ctx.after(1 + Math.floor(unseededRandom() * 9e5), { kind: 'odd' }),
    );
    const { differs, first, second } = difference(misbehave);
    expect(differs).toEqual(['time']);
    expect(first!.at).not.toBe(second!.at);
    expect(first).toMatchObject({ text: 'odd of db/2 to itself', by: tenth });
    expect(second).toMatchObject({ text: 'odd of db/2 to itself', by: tenth });
  });

  test('differs in time after a random timer', () => {
    const misbehave = ticking((_state, ctx) =>
      ctx.setTimer({ kind: 'odd' }, 1 + Math.floor(unseededRandom() * 9e5)),
    );
    expect(difference(misbehave)).toMatchObject({
      differs: ['time'],
      first: { text: 'timer odd of db/2', by: tenth },
    });
  });

  test('differs in message content, even if the content has no effect', () => {
    const { differs, first, before } = difference(
      ticking((_state, ctx) => ctx.send(2, { kind: 'odd', of: { deep: [unseededRandom()] } })),
    );
    expect(differs).toEqual(['content']);
    expect(first).toMatchObject({ at: 101 * MS, text: 'delivery of odd from db/2 to db/3', by: tenth });
    expect(before!.number).toBe(first!.number - 1);
  });

  test('differs in kind if a module variable outlives a run', () => {
    let runs = 0;
    const model = ticking((state, ctx) => {
      if (state.ticks === 10) runs += 1;
      ctx.send(0, { kind: runs === 1 ? 'odd' : 'other' });
    });
    const found = difference(model);
    expect(found.differs).toEqual(['kind']);
    expect(found.first).toMatchObject({ text: 'delivery of odd from db/2 to db/1', by: tenth });
    expect(found.second).toMatchObject({ text: 'delivery of other from db/2 to db/1', by: tenth });
  });

  test('differs in node if the runs share a map', () => {
    const recent = new Map([
      [0, 'db/1'],
      [2, 'db/3'],
    ]);
    const model = ticking((state, ctx) => {
      const [to] = [...recent.keys()];
      if (state.ticks > 10) return; // send only once per run
      recent.delete(to!);
      recent.set(to!, 'used last');
      ctx.send(to!, { kind: 'odd' });
    });
    const found = difference(model);
    expect(found.differs).toEqual(['node']);
    expect(found.first!.text).toBe('delivery of odd from db/2 to db/1');
    expect(found.second!.text).toBe('delivery of odd from db/2 to db/3');
  });

  test('is absent from a run that threw an exception, and the exception is reported', () => {
    let runs = 0;
    const second = () =>
      ticking((state) => {
        if (state.ticks === 10 && ++runs === 2) throw new Error('twice is too often');
      });
    const { differs, first, second: none, ended } = difference(second());
    expect(differs).toEqual(['end']);
    expect(first!.text).toBe('timer tick of db/3');
    expect(none).toBeNull();
    expect(ended).toContain('twice is too often');
    runs = 1; // now the first run throws
    const other = difference(second());
    expect(other.first).toBeNull();
    expect(other.second!.text).toBe('timer tick of db/3');
    expect(other.ended).toContain('twice is too often');
  });

  test('is where the second run stops', () => {
    let handled = 0;
    const counts: number[] = [];
    const model = ticking(
      (state, ctx) => {
        if (state.ticks === 10) ctx.after(1 + Math.floor(unseededRandom() * 9e5), { kind: 'odd' });
      },
      { hello: () => void handled++ },
    );
    for (const against of [[], ['again']] as const) {
      handled = 0;
      compareRuns(three, models(model), '1', { against });
      counts.push(handled);
    }
    expect(counts[1]! - counts[0]!).toBeLessThan(counts[0]! / 5);
  });
});

describe('a difference that events do not show', () => {
  const partOf = (misbehave: (state: { ticks: number }, ctx: Ctx) => void) => {
    const { same, comparisons } = compareRuns(three, models(ticking(misbehave)), '1');
    expect(same).toBe(false);
    return comparisons[0]!.difference;
  };

  test('is detected from the final results of the runs', () => {
    expect(partOf((_state, ctx) => ctx.count('lucky', unseededRandom()))).toMatchObject({
      kind: 'record',
      part: 'counters',
      path: '[db/2 lucky].value',
    });
    expect(partOf((_state, ctx) => ctx.track('luck', unseededRandom()))).toMatchObject({
      kind: 'record',
      part: 'series',
      path: '[db/2 luck].value',
    });
  });

  test('in the digest is attributed to the preceding event', () => {
    const watchRun = (watch: EventWatch, noise: number) => {
      const kernel = createWatchedKernel({ queue: createFastQueue() }, watch);
      const handler = kernel.handler((a) => {
        if (a === 7) kernel.digest.word(noise);
      });
      kernel.describe(handler, { describe: (a) => `number ${a}` });
      for (let i = 1; i <= 10; i++) kernel.post(i, handler, i, 0, undefined);
      kernel.run(100);
    };
    const recording = new Recording();
    watchRun((event, kernel) => recording.note(event, kernel), 1);
    const found = (noise: number) => {
      const comparing = new Comparing(recording);
      watchRun((event, kernel) => void comparing.note(event, kernel), noise);
      comparing.end();
      return comparing.difference;
    };
    expect(found(1)).toBeUndefined();
    expect(found(2)).toMatchObject({
      kind: 'event',
      number: 7,
      differs: ['effects'],
      first: { text: 'number 7' },
      before: { text: 'number 6' },
    });
  });
});

test('a model that mutates a sent message is deterministic, and is reported when messages are frozen', () => {
  const model = ticking((state, ctx) => {
    const message = { kind: 'odd', ticks: state.ticks };
    ctx.send(0, message);
    message.ticks += 1;
  });
  const result = compareRuns(three, models(model), '1', { against: ['again', 'freeze'] });
  expect(result.comparisons.map(({ difference: found }) => found === null)).toEqual([true, false]);
  const text = determinismText(result, { width: 80, color: false });
  expect(text).toContain('With messages and records frozen\n');
  expect(result.comparisons[1]).toMatchObject({
    against: 'freeze',
    difference: { kind: 'event', second: null, ended: expect.stringContaining('db/2 threw TypeError') },
  });
  expect(text).toMatch(/second run ended[\s\S]*db\/2 threw TypeError/);
  expect(text).toContain('changes an object after sending');
});

describe('with more events than can be stored', () => {
  const divergingAt = (tick: number) =>
    ticking((state, ctx) => {
      if (state.ticks === tick) ctx.after(1 + Math.floor(unseededRandom() * 9e5), { kind: 'odd' });
    });
  const long = { ...three, duration: 10 * S };
  const run = (model: AnyModel, eventsKeptMax: number) =>
    compareRuns(long, models(model), '1', { against: ['again'], eventsKeptMax });

  test('the block of a thousand events in which the runs diverge is reported', () => {
    const exact = run(divergingAt(500), 100_000).comparisons[0]!.difference as EventDifference;
    expect(exact.kind).toBe('event');
    for (const kept of [0, 1, 999, 1000, 2345]) {
      const { same, eventsKept, comparisons } = run(divergingAt(500), kept);
      expect([same, eventsKept]).toEqual([false, kept]);
      const found = comparisons[0]!.difference!;
      if (found.kind !== 'stretch') throw new Error(JSON.stringify(found));
      expect(found.from).toBeLessThanOrEqual(exact.number);
      expect(found.to).toBeGreaterThanOrEqual(exact.number);
      expect(found.to - found.from).toBeLessThan(1000);
    }
  });

  test('a difference only in the kind of a message is detected, also in the last block', () => {
    for (const tick of [500, 999]) {
      let calls = 0;
      const model = ticking((state, ctx) => {
        if (state.ticks === tick) ctx.after(1, { kind: calls++ === 0 ? 'odd' : 'other' });
      });
      expect(run(model, 0).comparisons[0]!.difference).toMatchObject({ kind: 'stretch' });
    }
  });

  test('an earlier difference is located exactly, and identical runs still match', () => {
    expect(run(divergingAt(50), 1000).comparisons[0]!.difference).toMatchObject({
      kind: 'event',
      differs: ['time'],
    });
    const identical = run(divergingAt(1e9), 1000);
    expect(identical).toMatchObject({ same: true, eventsKept: 1000 });
    expect(determinismText(identical, { width: 80, color: false })).toContain(
      'first 1,000 events, only digests',
    );
  });
});

test('the report fits in 80 columns', () => {
  const model = ticking((state, ctx) => {
    if (state.ticks === 10) ctx.send(2, { kind: 'odd', luck: unseededRandom() });
  });
  const result = compareRuns(three, models(model), '1', { against: ['again'] });
  const text = determinismText(result, { width: 80, color: false });
  expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(text.replace(/digest\s+\w+/, 'digest …')).toBe(`FAIL  test
      Runs with the same seed differ: seed 1, 895 events, digest …

Reasons
  - The model uses something that differs from run to run: Math.random, the time
    of day, a module-level variable or the environment. Use ctx.random, the
    node's clocks, and the node's state or disk instead.

Repeated run
  Event 89 is the first that differs, in the content of its message.
  first run: event 89 at 0.101000000 s, delivery of odd from db/2 to db/3
  scheduled in: event 83 at 0.100000000 s, timer tick of db/2
  second run: event 89 at 0.101000000 s, delivery of odd from db/2 to db/3
  scheduled in: event 83 at 0.100000000 s, timer tick of db/2
  previous: event 88 at 0.101000000 s, delivery of hello from db/2 to db/3
`);
});

test('a fingerprint distinguishes different values and always terminates', () => {
  const values = [
    undefined,
    0,
    1,
    '1',
    true,
    [],
    {},
    [1],
    [[1]],
    { a: 1 },
    { a: 2 },
    { b: 1 },
    { a: 1, b: undefined },
    new Map([[1, 2]]),
    new Set([1]),
    [1, 2],
    [2, 1],
    () => 0,
  ];
  expect(new Set(values.map(fingerprint)).size).toBe(values.length);
  for (const value of values) expect(fingerprint(value)).toBe(fingerprint(value));
  const cyclic: Record<string, unknown> = {};
  cyclic.left = cyclic;
  cyclic.right = cyclic;
  expect(fingerprint(cyclic)).toBe(fingerprint(cyclic));
});
