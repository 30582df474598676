/**
 * A primary and a backup with read leases, and an arbiter that chooses the primary. The timeouts are constants that are
 * compared with a clock, so neither a parameter nor a timer reveals them.
 */
import { type AnyModel, choice, nodes } from '../../../src/model/index.js';

// biome-ignore lint/suspicious/noExplicitAny: the models have no types of their own
type Any = any;

const MS = 1e6;
const BEAT = 50 * MS;
const DROP_AFTER = 250 * MS;
const LEASE = 300 * MS;
const FAIL_AFTER = 400 * MS;
const FLAWS = ['none', 'ack-before-sync', 'lease-from-receipt', 'restart-forgets-lease'] as const;

export type Flaw = (typeof FLAWS)[number];

const common = {
  about: '',
  source: '',
  leavesOut: '',
  assumes: () => ({ never: ['message-altered', 'record-lost'] as const, clockDriftMax: 0.01 }),
};
const params = { peer: nodes('The other group'), flaw: choice(FLAWS, 'none', 'The flaw') };

function changeView(state: Any, ctx: Any, change: object): void {
  state.view = { ...state.view, ...change, epoch: state.view.epoch + 1 };
  state.syncing++;
  ctx.disk.write('view', state.view);
  ctx.disk.sync({ kind: 'saved' });
}

function answer({ view }: Any, ctx: Any, { from, life, sentAt }: Any): void {
  if (from !== view.primary || life === view.life) ctx.send(from, { ...view, kind: 'view', life, sentAt });
}

export const arbiter: AnyModel = {
  ...common,
  name: 'arbiter',
  params,
  init: (_, ctx) => ({
    view: ctx.disk.read('view') ?? { epoch: 0, primary: ctx.params.peer[0], isSolo: false, life: 0 },
    syncing: 0,
    waiting: [],
    heardAt: ctx.params.flaw === 'restart-forgets-lease' ? -Infinity : 0,
  }),
  on: {
    ping(state, ping: Any, ctx) {
      const now = ctx.monotonicClock();
      const { view } = state;
      if (ping.from === view.primary) {
        if (ping.life < view.life) return;
        state.heardAt = now;
        if (ping.life > view.life) changeView(state, ctx, { life: ping.life });
        else if (ping.epoch === view.epoch && ping.wants)
          changeView(state, ctx, { isSolo: ping.wants === 'solo' });
      } else if (!view.isSolo && now - state.heardAt > FAIL_AFTER) {
        state.heardAt = now;
        changeView(state, ctx, { primary: ping.from, isSolo: true, life: ping.life });
      }
      if (state.syncing > 0) state.waiting.push({ ...ping });
      else answer(state, ctx, ping);
    },
    saved(state, _, ctx) {
      if (--state.syncing === 0) for (const ping of state.waiting.splice(0)) answer(state, ctx, ping);
    },
  },
};

const isNewer = (a: Any, b: Any) => a.epoch > b.epoch || (a.epoch === b.epoch && a.seq > b.seq);
const otherOf = (ctx: Any) => ctx.members.find((node: number) => node !== ctx.self);

function write(state: Any, ctx: Any, values: object): void {
  state.data = { epoch: state.epoch, seq: state.data.seq + 1, values };
  ctx.disk.write('data', state.data);
  ctx.disk.sync({ kind: 'synced', data: state.data });
}

function stepDown(state: Any, ctx: Any): void {
  state.isPrimary = false;
  for (const { request } of state.waiting.splice(0)) ctx.unknown(request, 'deposed');
  ctx.track('role', 'backup');
}

function commit(state: Any, ctx: Any): void {
  if (!state.isPrimary || !state.durable) return;
  const upTo = state.isSolo && !state.isJoining ? state.durable.seq : state.acked;
  state.committed = Math.max(state.committed, upTo);
  while (state.waiting[0]?.seq <= state.committed) {
    const { request, value } = state.waiting.shift();
    ctx.ok(request, value);
  }
}

function sendPing(state: Any, ctx: Any): void {
  const { epoch, life, isPrimary, isJoining, isSolo, ackedAt } = state;
  const sentAt = ctx.monotonicClock();
  const wants = isJoining ? 'pair' : !isSolo && sentAt - ackedAt > DROP_AFTER ? 'solo' : null;
  ctx.send(ctx.params.peer[0], { kind: 'ping', epoch, life, sentAt, wants: isPrimary ? wants : null });
}

export const store: AnyModel = {
  ...common,
  name: 'store',
  params,
  init(saved, ctx) {
    const life = ((saved as number | undefined) ?? 0) + 1;
    const data: Any = ctx.disk.read('data') ?? { epoch: 0, seq: 0, values: {} };
    ctx.persist(life);
    ctx.setTimer({ kind: 'tick' }, MS);
    return { life, data, epoch: data.epoch, isPrimary: false, leaseUntil: 0, waiting: [] };
  },
  on: {
    tick(state, _, ctx) {
      sendPing(state, ctx);
      if (state.isPrimary && state.durable)
        ctx.send(otherOf(ctx), { kind: 'replicate', data: state.durable });
      ctx.setTimer({ kind: 'tick' }, BEAT);
    },
    view(state, { life, epoch, primary, isSolo, sentAt }: Any, ctx) {
      if (life !== state.life || epoch < state.epoch) return;
      const now = ctx.monotonicClock();
      const isNew = epoch > state.epoch;
      state.epoch = epoch;
      if (primary !== ctx.self) return isNew ? stepDown(state, ctx) : undefined;
      const from = ctx.params.flaw === 'lease-from-receipt' ? now : sentAt;
      state.leaseUntil = Math.max(state.leaseUntil, from + LEASE);
      if (!isNew) return;
      Object.assign(state, { isPrimary: true, isSolo, isJoining: false, durable: null });
      Object.assign(state, { acked: -1, committed: -1, ackedAt: now });
      ctx.track('role', 'primary');
      write(state, ctx, state.data.values);
    },
    request(state, request, ctx) {
      if (!state.isPrimary) return ctx.redirect(request, otherOf(ctx));
      if (ctx.monotonicClock() >= state.leaseUntil) return ctx.fail(request, 'no lease');
      const key = String(request.key);
      if (request.f === 'write') write(state, ctx, { ...state.data.values, [key]: request.value });
      state.waiting.push({ request, seq: state.data.seq, value: state.data.values[key] ?? null });
      commit(state, ctx);
    },
    synced(state, { data }: Any, ctx) {
      if (!state.isPrimary || data.epoch !== state.epoch) return;
      if (!state.durable || isNewer(data, state.durable)) state.durable = data;
      ctx.send(otherOf(ctx), { kind: 'replicate', data });
      commit(state, ctx);
    },
    replicate(state, { data }: Any, ctx) {
      if (data.epoch < state.epoch) return;
      if (data.epoch > state.epoch) stepDown(state, ctx);
      state.epoch = data.epoch;
      if (isNewer(data, state.data)) {
        state.data = data;
        ctx.disk.write('data', data);
      }
      const { epoch, seq } = state.data;
      if (ctx.params.flaw === 'ack-before-sync') ctx.send(otherOf(ctx), { kind: 'ack', epoch, seq });
      ctx.disk.sync({ kind: 'stored', epoch, seq });
    },
    stored(_, { epoch, seq }: Any, ctx) {
      ctx.send(otherOf(ctx), { kind: 'ack', epoch, seq });
    },
    ack(state, { epoch, seq }: Any, ctx) {
      if (!state.isPrimary || epoch !== state.epoch) return;
      state.acked = Math.max(state.acked, seq);
      state.ackedAt = ctx.monotonicClock();
      if (state.isSolo && !state.isJoining && state.acked >= state.committed) {
        state.isJoining = true;
        sendPing(state, ctx);
      }
      commit(state, ctx);
    },
  },
};
