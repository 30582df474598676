/** The steps of a store whose nodes copy their whole state to each other, so that an empty copy erases a value. */
import { expect, test } from 'vitest';
import type { AnyModel } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import { explainedRun } from './explained.js';

/** The second node saves and broadcasts each write. A node that restarts broadcasts its empty state. */
const copies: AnyModel = {
  name: 'copies',
  about: 'A store',
  source: 'made up for tests',
  leavesOut: 'versions',
  params: {},
  init(_, ctx) {
    if (ctx.wallClock() > 0) ctx.broadcast({ kind: 'copy', values: {}, isLast: true });
    return { values: {} };
  },
  on: {
    request(state, request, ctx) {
      if (request.f === 'read') return ctx.ok(request, state.values[request.key] ?? null);
      state.values = { [request.key]: request.value };
      ctx.send(ctx.members[1]!, { kind: 'copy', values: state.values });
      return ctx.ok(request, request.value);
    },
    copy(state, { values, isLast }, ctx) {
      state.values = values;
      if (isLast) return;
      ctx.disk.write('values', values);
      ctx.disk.sync({ kind: 'synced' });
      ctx.broadcast({ kind: 'copy', values, isLast: true });
    },
    synced() {},
  },
};

const FILE = `
duration: 500ms
nodes:
  db: { model: copies, count: 3, disk: { sync: 20ms } }
network: { latency: 1ms }
clients:
  app:
    target: db
    schedule:
      - { at: 200ms, f: write, key: 0, value: 8, to: db/1 }
      - { at: 400ms, f: read, key: 0, to: db/1 }
faults:
  - { at: 210ms, for: 10ms, crash: db/2, disk: lose }
expect: [ linearizable(app) ]
`;

async function steps() {
  const models = new Map([['copies', copies]]);
  const read = parsed(FILE, {}, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return (await explainedRun({ scenario: read.scenario, models })).chain;
}

test('the step that erases the disputed value is listed', async () => {
  expect((await steps()).map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^db\/1 receives copy .*values\.0 8 → none/),
  );
});

test('a broadcast that precedes its sync is not called a reply', async () => {
  const early = (await steps()).filter(({ effect }) => effect.includes('is synced'));
  expect(early.map(({ effect }) => effect)).toEqual([
    expect.stringMatching(/sends copy before values is synced$/),
  ]);
});
