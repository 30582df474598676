/** A database on one node, with a transactional outbox and an inbox. See docs/how-to/message-delivery.md. */
import type { Model, ParamsOf } from '../../src/model/index.js';
import { sync, synced } from '../kit/journal.js';
import { lookUp, OPERATIONS, operationOf, respondWithOutcome } from '../kit/key-value.js';
import { broker } from './api.js';
import { capture, poll, reportOutbox, savePosition, wakeCapture } from './database/relay.js';
import { apply, commit, compact, recover } from './database/storage.js';
import { type Database, params } from './database/types.js';

export const database: Model<Database> = {
  name: 'messaging/database',
  kind: 'store',
  about:
    'A key-value database with a transactional outbox (published by polling or change data capture) and an inbox for idempotent consumers.',
  source:
    'Richardson, Microservices Patterns, 2018, §3.3.6 (duplicate messages) and §3.3.7 (transactional messaging)',
  leavesOut:
    'replicas, the load of polling, transactions that commit out of order, a relay that crashes while the database stays up',
  operations: OPERATIONS,
  countMax: 1,
  params,
  callees: ['named'],
  appliesWhen: {
    pollEvery: { outbox: ['poll'] },
    captureDelay: { outbox: ['cdc'] },
    checkpointEvery: { outbox: ['cdc'] },
    maxBatch: { outbox: ['poll', 'cdc'] },
    backoff: { outbox: ['poll', 'cdc'] },
    inboxSize: { inbox: [true] },
  },
  checkParams: ({ outbox, upstream, ...times }) => [
    ...(['pollEvery', 'checkpointEvery', 'backoff'] as const).map(
      (param) => times[param] === 0 && { param, problem: 'more than 0s' },
    ),
    outbox !== 'none' &&
      upstream.length === 0 && {
        param: 'upstream',
        problem: 'the name of the node group that the outbox is published to',
      },
  ],
  sometimes: ({ outbox, inbox }) => [
    outbox !== 'none' && 'a restart finds messages in the outbox',
    inbox && 'the inbox recognises a message',
  ],
  traits: [
    broker<ParamsOf<Database['params']>, Database['state']>({
      publishes: ['write', 'cas', 'append'],
      subscriptions: ({ outbox, upstream }) => (outbox === 'none' ? [] : [upstream]),
      held: ([node]) => node!.state?.outbox.map(({ id }) => id) ?? [],
    }),
  ],
  init(_durable, ctx) {
    const state = recover(ctx);
    const { outbox, pollEvery, checkpointEvery } = ctx.params;
    if (outbox === 'poll') ctx.setTimer({ kind: 'poll' }, pollEvery);
    if (outbox === 'cdc') ctx.setTimer({ kind: 'checkpoint' }, checkpointEvery);
    reportOutbox(state, 0, ctx);
    wakeCapture(state, ctx);
    return state;
  },
  on: {
    request(state, request, ctx) {
      const operation = operationOf(request);
      if (typeof operation === 'string') return ctx.fail(request, operation);
      if (operation.f === 'read') return ctx.ok(request, lookUp(state.machine, operation.key), state.version);
      const write = {
        position: state.applied + state.pending.length + 1,
        id: request.operationSeed,
        operation,
      };
      state.pending.push({ write, request });
      ctx.disk.append('log', write);
      commit(state, ctx);
    },
    committed(state, { upTo }, ctx) {
      const before = state.outbox.length;
      while (state.applied < upTo) {
        const { write, request } = state.pending.shift()!;
        const outcome = apply(state, write, ctx);
        respondWithOutcome(request, outcome, ctx, state.version);
      }
      reportOutbox(state, state.outbox.length - before, ctx);
      compact(state, ctx);
      wakeCapture(state, ctx);
    },
    synced: ({ journal }, { writes }, ctx) => synced(journal, writes, ctx),
    resync: ({ journal }, _, ctx) => sync(journal, ctx),
    *poll(state, _timer, ctx) {
      yield* poll(state, ctx);
    },
    *capture(state, _timer, ctx) {
      yield* capture(state, ctx);
    },
    checkpoint(state, timer, ctx) {
      savePosition(state, ctx);
      ctx.setTimer(timer, ctx.params.checkpointEvery);
    },
  },
};
