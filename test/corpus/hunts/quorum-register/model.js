import { defineModel } from 'foretell/model';

const MS = 1e6;
const EMPTY = { counter: 0, writer: '', value: null };

const newer = (a, b) => a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);
const isQuorum = (replies, ctx) => Object.keys(replies).length > ctx.members.length / 2;

function sendAll(message, ctx) {
  for (const node of ctx.members) ctx.send(node, { ...message });
}

function finish(state, op, ctx) {
  const { request, cell } = state.open[op];
  delete state.open[op];
  ctx.ok(request, cell.value);
}

export const model = defineModel({
  name: 'quorum-register',
  about: 'Registers replicated on majorities, with any node as coordinator.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  init(saved, ctx) {
    const durable = { boot: (saved?.boot ?? 0) + 1, cells: saved?.cells ?? {} };
    ctx.persist(durable);
    return { ...durable, next: 0, open: {} };
  },
  on: {
    request(state, request, ctx) {
      const op = `${ctx.self}.${state.boot}.${state.next++}`;
      state.open[op] = { request, replies: {}, acks: {}, cell: null };
      sendAll({ kind: 'query', op, key: request.key }, ctx);
      ctx.after(800 * MS, { kind: 'expire', op });
    },
    query(state, { from, op, key }, ctx) {
      ctx.send(from, { kind: 'queried', op, cell: state.cells[key] ?? EMPTY });
    },
    queried(state, { from, op, cell }, ctx) {
      const entry = state.open[op];
      if (!entry || entry.cell) return;
      entry.replies[from] = cell;
      if (!isQuorum(entry.replies, ctx)) return;
      const cells = Object.values(entry.replies);
      const best = cells.reduce((a, b) => (newer(b, a) ? b : a));
      const { f, key, value } = entry.request;
      entry.cell = f === 'write' ? { counter: best.counter + 1, writer: op, value } : best;
      if (cells.every(({ counter }) => counter === entry.cell.counter)) return finish(state, op, ctx);
      sendAll({ kind: 'store', op, key, cell: entry.cell }, ctx);
    },
    store(state, { from, op, key, cell }, ctx) {
      if (newer(cell, state.cells[key] ?? EMPTY)) {
        state.cells = { ...state.cells, [key]: cell };
        ctx.persist({ boot: state.boot, cells: state.cells });
      }
      ctx.send(from, { kind: 'stored', op });
    },
    stored(state, { from, op }, ctx) {
      if (!state.open[op]) return;
      state.open[op].acks[from] = true;
      if (isQuorum(state.open[op].acks, ctx)) finish(state, op, ctx);
    },
    expire(state, { op }, ctx) {
      if (state.open[op]) ctx.unknown(state.open[op].request, 'no quorum');
      delete state.open[op];
    },
  },
});
