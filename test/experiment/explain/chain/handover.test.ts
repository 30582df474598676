/** The steps of failures in a token handover, and of a stale read behind a stateless service. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../../src/experiment/hunt/case.js';
import type { AnyModel } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import { MS } from '../../../support/scenario.js';
import { models as builtin, explainedRun } from './explained.js';

const base = { name: 'own', about: 'A model', source: 'made up for tests', leavesOut: 'much', params: {} };

async function run(model: AnyModel, text: string) {
  const models = new Map([...builtin, ['own', model]]);
  const read = parsed(`network: { latency: 1ms }${text}`, {}, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return explainedRun({ scenario: read.scenario, models });
}

/** Two nodes pass a token back and forth every 100 ms. An offer is repeated every 30 ms until it is acknowledged. */
const handover = (flaw?: 'any ack' | 'early ack'): AnyModel => ({
  ...base,
  eventually: ['held'],
  monitor: () => ({
    after: () => undefined,
    eventually: { held: (nodes) => nodes.some(({ state }) => state.holds) },
  }),
  init(_, ctx) {
    const saved = ctx.disk.read('token') ?? { holds: ctx.self === ctx.members[0], epoch: 0 };
    const state = { ...(saved as { holds: boolean }), offered: null, isSyncing: false };
    if (state.holds) ctx.setTimer({ kind: 'pass' }, 100 * MS);
    return state;
  },
  on: {
    pass(state, _, ctx) {
      Object.assign(state, { holds: false, offered: state.epoch + 1 });
      ctx.setTimer({ kind: 'repeat' }, 0);
    },
    repeat(state, _, ctx) {
      if (state.offered === null) return;
      ctx.broadcast({ kind: 'offer', epoch: state.offered });
      ctx.setTimer({ kind: 'repeat' }, 30 * MS);
    },
    offer(state, { epoch, from }, ctx) {
      if (epoch > state.epoch) {
        Object.assign(state, { holds: true, epoch, offered: null, isSyncing: true });
        ctx.disk.write('token', { holds: true, epoch });
        ctx.disk.sync({ kind: 'synced' });
        ctx.setTimer({ kind: 'pass' }, 100 * MS);
      } else if (!state.isSyncing || flaw === 'early ack') ctx.send(from, { kind: 'ack', epoch });
    },
    synced(state, _, ctx) {
      state.isSyncing = false;
      ctx.broadcast({ kind: 'ack', epoch: state.epoch });
    },
    ack(state, { epoch }) {
      if (epoch === state.offered || flaw === 'any ack') state.offered = null;
    },
  },
});

const ring = (sync: string, faults: string) => `
duration: 1s
nodes: { ring: { model: own, count: 2, disk: { sync: ${sync} } } }
faults: [${faults}]
expect: [ eventually(ring.held) within 300ms ]`;

describe('a late acknowledgement that cancels a later offer', () => {
  const text = ring(
    '1ms',
    `{ at: 0s, for: 350ms, hold-next: ring/1, message: ack },
     { at: 290ms, for: 100ms, partition: "one-way(ring/1, ring/2)" }`,
  );

  test('is shown after the step that made the condition false', async () => {
    expect((await run(handover('any ack'), text)).texts.join('\n')).toMatch(
      /held is false from here on\n[\s\S]*ring\/1 receives ack \{epoch: 1\}.*delayed by.*offered 3 → null/,
    );
  });

  test('control: does no harm if its epoch is compared', async () => {
    expect((await run(handover(), text)).texts).toEqual([]);
  });
});

describe('the acknowledgement of a repeated offer before the sync', () => {
  const text = ring('50ms', '{ at: 140ms, for: 5ms, crash: ring/2, disk: lose }');

  test('is listed although it changes nothing, with its effect', async () => {
    const { texts } = await run(handover('early ack'), text);
    expect(texts.join('\n')).toMatch(
      /sends ack to ring\/1 \(before token is synced\)\nring\/1 receives ack.*offered 1 → null/,
    );
  });

  test('control: the crash does no harm without it', async () => {
    expect((await run(handover(), text)).texts).toEqual([]);
  });
});

test.each([
  ['invariant(ring.a), invariant(ring.b)', ['invariant(ring.a)', 'invariant(ring.b)']],
  ['invariant(ring.a)', ['invariant(ring.a)', 'invariant(ring)']],
  ['', ['invariant(ring)']],
])('a hunt names the invariants as the file does: [%s]', (stated, names) => {
  const model: AnyModel = {
    ...handover(),
    rules: ['a', 'b'],
    eventually: [],
    monitor: ({ check }) => ({ after: () => check('a', true, () => '') ?? check('b', true, () => '') }),
  };
  const models = new Map([['own', model]]);
  const read = parsed(
    `duration: 1s\nnodes: { ring: { model: own, count: 2 } }\nexpect: [${stated}]`,
    {},
    models,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(runCase(read.scenario, models).expectations.map(({ expectation }) => expectation)).toEqual(names);
});

test('a stale read behind a stateless service is attributed to the nodes of the store', async () => {
  const unreplicated: AnyModel = {
    ...base,
    init: () => ({ value: null }),
    on: {
      request(state, request, ctx) {
        if (request.f === 'read') return ctx.ok(request, state.value);
        if (ctx.self !== ctx.members[0]) return ctx.redirect(request, ctx.members[0]!);
        state.value = request.value;
        return ctx.ok(request, request.value);
      },
    },
  };
  const { texts } = await run(
    unreplicated,
    `
duration: 1s
nodes:
  api: { model: service, count: 2, params: { operations: [ call db ] }, calls: { db: { balance: round-robin } } }
  db: { model: own, count: 2 }
clients:
  app:
    target: api
    balance: round-robin
    schedule:
      - { at: 100ms, f: write, key: 0, value: 7 }
      - { at: 200ms, f: read, key: 0 }
      - { at: 300ms, f: read, key: 0 }
      - { at: 400ms, f: read, key: 0 }
      - { at: 500ms, f: read, key: 0 }
expect: [ linearizable(app) ]`,
  );
  expect(texts.slice(-3)).toEqual([
    expect.stringMatching(/^db\/2 receives request \{read key 0\}/),
    expect.stringMatching(/^api\/\d receives reply/),
    expect.stringMatching(/read key 0 returns null$/),
  ]);
});
