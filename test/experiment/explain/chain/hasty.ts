/** A store with a write-ahead log that replies before its sync. By default, it does not write to its disk at all. */
import type { Json } from '../../../../src/kernel/json.js';
import { flag, type Model, type Request } from '../../../../src/model/index.js';
import { MS } from '../../../support/scenario.js';

const params = { logs: flag(false, 'whether writes are appended to the log') };

interface Hasty {
  params: typeof params;
  state: { values: Map<Json, Json>; epoch: number; requests: number; ticks: number };
  messages: Request | { readonly kind: 'tick' | 'synced' };
}

export const hasty: Model<Hasty> = {
  name: 'hasty',
  about: 'A store',
  source: 'made up for tests',
  leavesOut: 'replication',
  params,
  init(_, ctx) {
    ctx.setTimer({ kind: 'tick' }, 10 * MS);
    const values = new Map(ctx.disk.log('wal') as [Json, Json][]);
    return { values, epoch: 0, requests: 0, ticks: 0 };
  },
  on: {
    request(state, request, ctx) {
      const { f, key = null, value = null } = request;
      state.requests++;
      if (f === 'read') return ctx.ok(request, state.values.get(key) ?? null);
      state.values.set(key, value);
      state.epoch = 1;
      if (ctx.params.logs) {
        ctx.disk.append('wal', [key, value]);
        ctx.disk.sync({ kind: 'synced' });
      }
      return ctx.ok(request, null);
    },
    synced() {},
    tick(state, _, ctx) {
      state.ticks++;
      ctx.setTimer({ kind: 'tick' }, 10 * MS);
    },
  },
};

/** The second write arrives at 201 ms. The crash at 205 ms precedes its sync, which would complete at 221 ms. */
export const HASTY = `
name: Hasty
duration: 500ms
nodes:
  db: { model: hasty, params: { logs: true }, disk: { sync: 20ms } }
network: { latency: 1ms }
clients:
  app:
    target: db
    attempts: 3
    schedule:
      - { at: 100ms, f: write, key: 0, value: 7 }
      - { at: 200ms, f: write, key: 0, value: 8 }
      - { at: 400ms, f: read, key: 0 }
faults:
  - { at: 205ms, for: 10ms, crash: db/1, disk: lose }
expect:
  - linearizable(app)
`;
