/** Twins and equal replies, with models that know nothing about either. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { type AnyModel, MILLISECOND, needsEqualReplies, type Request } from '../../../src/model/index.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import type { Ctx } from '../../support/world.js';

const BASE = { name: 'test/own', about: '', source: '', leavesOut: '', params: {} };
const TEXT = `
duration: 100ms
warmUp: 0s
nodes: { db: { model: test/own, count: 4 } }
network: { latency: 1ms }
clients: { app: { target: db, arrivals: constant(100/s), operations: { read: 100% }, keys: uniform(1), timeout: 20ms } }
`;

/** Every 10 ms, each node sends the number of its ticks to all others, and the first node calls the second. */
function run(faults: string, settings = {}) {
  const heard = new Map<string, unknown[]>();
  const monitored = new Map<number, number>();
  const steps = new Set<string>();
  const replies: number[] = [];
  const model = {
    ...BASE,
    init(_: unknown, ctx: Ctx) {
      ctx.setTimer({ kind: 'tick' }, 10 * MILLISECOND);
      return { ticks: 0 };
    },
    on: {
      *tick(state: { ticks: number }, { from }: Request, ctx: Ctx) {
        expect(from).toBe(ctx.self);
        ctx.setTimer({ kind: 'tick' }, 10 * MILLISECOND);
        const request = { f: 'ticks', value: ++state.ticks };
        for (const to of ctx.members.filter((id) => id !== ctx.self)) ctx.notify(to, request);
        if (ctx.self === 0 && (yield* ctx.call(1, { f: 'ping' })).ok) replies.push(request.value);
      },
      request(_: unknown, request: Request, ctx: Ctx) {
        const link = `${ctx.name(request.from)} to ${ctx.name(ctx.self)}`;
        if (request.f === 'ticks') heard.set(link, [...(heard.get(link) ?? []), request.value]);
        else ctx.ok(request, null);
      },
    },
    monitor: () => ({ after: (node: number, _: unknown, now: number) => void monitored.set(node, now) }),
  } as unknown as AnyModel;
  const models = new Map([[model.name, model]]);
  const read = parsed(TEXT, { faults, ...settings }, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { record } = simulate(read.scenario, models, {
    seed: '1',
    freeze: true,
    journal: {
      from: 0,
      to: Infinity,
      log() {},
      add({ node, event }, { nodes }) {
        if (event.kind === 'receive') steps.add(`${nodes[event.flight.from]!.name} to ${nodes[node]!.name}`);
      },
    },
  });
  expect(record.violations).toEqual([]);
  return { heard: (link: string) => heard.get(link)?.slice(0, 8), monitored, steps, replies };
}

const TWIN = '{ at: 25ms, for: 28ms, twin: db/1, with: db/2 }';

test('the listed nodes hear a second copy with fresh state under the same name, until the fault ends', () => {
  const { heard } = run(`[${TWIN}]`);
  expect(heard('db/1 to db/2')).toEqual([1, 2, 1, 2, 6, 7, 8, 9]);
  expect(heard('db/1 to db/3')).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

test('a node under both talks to both copies, and the others to one', () => {
  const { heard, steps } = run(`[${TWIN.replace(' }', ', both: db/3 }')}]`);
  expect(heard('db/1 to db/3')).toEqual([1, 2, 3, 1, 4, 2, 5, 6]);
  expect(heard('db/1 to db/4')).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect([steps.has("db/3 to db/1'"), steps.has("db/4 to db/1'")]).toEqual([true, false]);
});

test('both copies repeat their messages while the fault lasts, and honest nodes do not', () => {
  const { heard } = run(`[${TWIN.replace(' }', ', repeats: 1 }')}]`);
  expect(heard('db/1 to db/2')).toEqual([1, 2, 1, 1, 2, 2, 6, 7]);
  expect(heard('db/1 to db/3')).toEqual([1, 2, 3, 3, 4, 4, 5, 5]);
  expect(heard('db/2 to db/3')).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

test('the second copy gets the replies to its calls', () => {
  expect(run(`[${TWIN}]`).replies.slice(0, 5)).toEqual([1, 2, 1, 2, 6]);
});

test('connections to and from a second copy can be opened', () => {
  const settings = { 'nodes.db.calls': '{ db: { connection: tcp } }' };
  const { replies } = run('[{ at: 0s, twin: [db/1, db/2], with: db/3 }]', settings);
  expect(replies.slice(0, 4)).toEqual([1, 1, 2, 2]);
});

test('the second copy keeps its state for a later fault', () => {
  const { heard } = run(`[${TWIN}, { at: 62ms, twin: db/1, with: db/3 }]`);
  expect(heard('db/1 to db/3')).toEqual([1, 2, 3, 4, 5, 6, 4, 5]);
});

test('a partition applies to both copies', () => {
  expect(run(`[${TWIN}, { at: 0s, partition: isolate(db/1) }]`).heard('db/1 to db/2')).toBeUndefined();
});

test('a journal tells the copies apart, and second copies talk to each other', () => {
  const { steps } = run('[{ at: 0s, twin: [db/1, db/2], with: db/3 }]');
  expect([...steps].filter((each) => /^db\/1'? to db/.test(each)).sort()).toEqual([
    'db/1 to db/2',
    'db/1 to db/4',
    "db/1' to db/2'",
    "db/1' to db/3",
  ]);
});

test('a monitor sees neither copy, even after the fault', () => {
  const { monitored } = run(`[${TWIN}]`);
  expect([...monitored].flatMap(([node, last]) => (last >= 25 * MILLISECOND ? node : []))).toEqual([1, 2, 3]);
});

test.each([
  ['{ twin: app, with: db/2 }', 'faults[0].twin'],
  ['{ twin: db/1, with: db/9 }', 'faults[0].with'],
])('%s is refused', (fault, path) => {
  const read = parsed(TEXT, { 'nodes.db.model': 'consensus/pbft', faults: `[${fault}]` });
  expect(read).toMatchObject({ ok: false, problems: [{ path }] });
});

test.each([
  [1, '[]', 'ok lie'],
  [2, '[]', 'ok truth'],
  [2, '[{ at: 0s, crash: [db/2, db/3] }]', 'info'],
])('a client that needs %i equal replies, with the faults %s, records %s', (needed, faults, result) => {
  const model = {
    ...BASE,
    traits: [needsEqualReplies(() => needed)],
    init: () => ({}),
    on: {
      request(_: unknown, request: Request, ctx: Ctx) {
        for (const value of ctx.self === 0 ? ['lie', 'lie'] : ['truth']) ctx.ok(request, value);
      },
    },
  } as unknown as AnyModel;
  const { record } = evaluated(
    TEXT,
    { faults, expect: '[linearizable(app)]' },
    new Map([[model.name, model]]),
  );
  const results = record.clients[0]!.operations.map(({ outcome, output }) =>
    outcome === 'ok' ? `ok ${output}` : outcome,
  );
  expect(new Set(results)).toEqual(new Set([result]));
});
