import { defineModel } from 'foretell/model';

const MS = 1e6;
const LEASE = 250 * MS;
const MARGIN = 30 * MS;

export const model = defineModel({
  name: 'leased-compactor',
  about: 'The first node leases the right to compact to one worker at a time.',
  source: 'in-house design',
  leavesOut: 'membership changes',
  params: {},
  assumes: () => ({ never: ['message-altered', 'record-lost'], clockDriftMax: 0.001 }),
  rules: ['one-compactor'],
  monitor({ name, check }) {
    const batches = new Map();
    let newest = 0;
    return {
      after(node, state) {
        const worked = state.batches > (batches.get(node) ?? 0);
        batches.set(node, state.batches);
        if (worked) newest = Math.max(newest, state.epoch);
        return check('one-compactor', !worked || state.epoch === newest,
          () => `${name(node)} compacted in epoch ${state.epoch} after work in epoch ${newest}`);
      },
    };
  },
  init(saved, ctx) {
    if (ctx.self === ctx.members[0]) return { holder: null, epoch: 0, ...saved, expires: LEASE };
    ctx.setTimer({ kind: 'beat' }, Math.ceil(ctx.random() * 60) * MS);
    ctx.setTimer({ kind: 'work' }, 40 * MS);
    return { epoch: 0, askedAt: null, validUntil: 0, batches: 0 };
  },
  on: {
    beat(state, _message, ctx) {
      state.askedAt = ctx.monotonicClock();
      ctx.send(ctx.members[0], { kind: 'renew' });
      ctx.setTimer({ kind: 'beat' }, 60 * MS);
    },
    renew(state, { from }, ctx) {
      const now = ctx.monotonicClock();
      if (state.holder !== from) {
        if (now < state.expires) return;
        state.holder = from;
        state.epoch++;
        ctx.persist({ holder: from, epoch: state.epoch });
      }
      state.expires = now + LEASE;
      ctx.send(from, { kind: 'grant', epoch: state.epoch });
    },
    grant(state, { epoch }) {
      if (state.askedAt === null || epoch < state.epoch) return;
      state.epoch = epoch;
      state.validUntil = state.askedAt + LEASE - MARGIN;
    },
    work(state, _message, ctx) {
      if (ctx.monotonicClock() < state.validUntil) state.batches++;
      ctx.setTimer({ kind: 'work' }, 40 * MS);
    },
  },
});
