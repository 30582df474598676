import { defineModel } from 'foretell/model';

const MS = 1e6;
const SHARDS = [0, 1];

function update(state, shard, change, ctx) {
  state.shards = { ...state.shards, [shard]: { ...state.shards[shard], ...change } };
  ctx.persist({ shards: state.shards });
}

function ship(state, shard, ctx) {
  const { owner, epoch, values } = state.shards[shard];
  ctx.send(owner, { kind: 'install', shard, epoch, values });
}

export const model = defineModel({
  name: 'shard-handoff',
  about: 'Each shard has one owner, and owners move shards to spread the load.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  init(saved, ctx) {
    ctx.setTimer({ kind: 'beat' }, 80 * MS);
    ctx.setTimer({ kind: 'rebalance' }, 400 * MS);
    const initial = SHARDS.map((shard) => [shard, { owner: ctx.members[shard], epoch: 0, values: {}, moving: false }]);
    return { shards: saved?.shards ?? Object.fromEntries(initial) };
  },
  on: {
    request(state, request, ctx) {
      const { f, key, value } = request;
      const shard = key % SHARDS.length;
      const { owner, values } = state.shards[shard];
      if (owner !== ctx.self) return ctx.redirect(request, owner);
      if (f === 'write') update(state, shard, { values: { ...values, [key]: value } }, ctx);
      ctx.ok(request, f === 'write' ? value : (values[key] ?? null));
    },
    rebalance(state, _message, ctx) {
      ctx.setTimer({ kind: 'rebalance' }, Math.ceil(300 + ctx.random() * 400) * MS);
      const shard = SHARDS.find((id) => state.shards[id].owner === ctx.self);
      if (shard === undefined) return;
      update(state, shard, { owner: ctx.randomPeer(), epoch: state.shards[shard].epoch + 1, moving: true }, ctx);
      ship(state, shard, ctx);
    },
    beat(state, _message, ctx) {
      for (const shard of SHARDS) {
        const { owner, epoch, moving } = state.shards[shard];
        if (moving) ship(state, shard, ctx);
        if (owner === ctx.self) ctx.broadcast({ kind: 'owns', shard, epoch });
      }
      ctx.setTimer({ kind: 'beat' }, 80 * MS);
    },
    install(state, { from, shard, epoch, values }, ctx) {
      if (epoch < state.shards[shard].epoch) return;
      update(state, shard, { owner: ctx.self, epoch, values, moving: false }, ctx);
      ctx.send(from, { kind: 'owns', shard, epoch });
    },
    owns(state, { from, shard, epoch }, ctx) {
      if (epoch < state.shards[shard].epoch) return;
      update(state, shard, { owner: from, epoch, values: {}, moving: false }, ctx);
    },
  },
});
