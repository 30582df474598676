import { defineModel } from 'foretell/model';

const MS = 1e6;

function save({ view, acked, values, version }, ctx) {
  ctx.persist({ view, acked, values, version });
}

function replicate({ view, values, version }, ctx) {
  ctx.send(view.backup, { kind: 'sync', number: view.number, values, version });
}

export const model = defineModel({
  name: 'primary-backup',
  about: 'The first node publishes views that name a primary and a backup.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  init(saved, ctx) {
    ctx.setTimer({ kind: ctx.self === ctx.members[0] ? 'review' : 'beat' }, 50 * MS);
    const view = { number: 1, primary: ctx.members[1], backup: ctx.members[2] };
    return { view, acked: 1, values: {}, version: 0, ...saved, heard: {}, waiting: [] };
  },
  on: {
    beat(state, _message, ctx) {
      ctx.send(ctx.members[0], { kind: 'ping', acked: state.acked });
      if (state.view.primary === ctx.self) replicate(state, ctx);
      ctx.setTimer({ kind: 'beat' }, 50 * MS);
    },
    ping(state, { from, acked }, ctx) {
      state.heard[from] = ctx.monotonicClock();
      if (from === state.view.primary) state.acked = Math.max(state.acked, acked);
      ctx.send(from, { kind: 'view', view: state.view });
    },
    review(state, _message, ctx) {
      ctx.setTimer({ kind: 'review' }, 50 * MS);
      const { number, primary, backup } = state.view;
      const alive = (node) => ctx.monotonicClock() - (state.heard[node] ?? 0) < 140 * MS;
      const spare = ctx.members.slice(1).find((node) => node !== primary && node !== backup);
      if (state.acked !== number || alive(primary) === alive(backup)) return;
      state.view = { number: number + 1, primary: alive(primary) ? primary : backup, backup: spare };
      save(state, ctx);
    },
    view(state, { view }, ctx) {
      if (view.number <= state.view.number) return;
      for (const { request } of state.waiting) ctx.unknown(request, 'view changed');
      Object.assign(state, { view, acked: view.number, version: 0, waiting: [] });
      save(state, ctx);
      if (view.primary === ctx.self) replicate(state, ctx);
    },
    request(state, request, ctx) {
      if (state.view.primary !== ctx.self) return ctx.redirect(request, state.view.primary);
      if (request.f === 'write') state.values = { ...state.values, [request.key]: request.value };
      state.waiting.push({ request, version: ++state.version, result: state.values[request.key] ?? null });
      save(state, ctx);
      replicate(state, ctx);
    },
    sync(state, { from, number, values, version }, ctx) {
      if (number !== state.view.number || version < state.version) return;
      Object.assign(state, { values, version });
      save(state, ctx);
      ctx.send(from, { kind: 'synced', number, version });
    },
    synced(state, { number, version }, ctx) {
      if (number !== state.view.number) return;
      while (state.waiting[0]?.version <= version) {
        const { request, result } = state.waiting.shift();
        ctx.ok(request, result);
      }
    },
  },
});
