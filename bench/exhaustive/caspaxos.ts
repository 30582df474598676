/** CASPaxos (Rystsov, 2018), with three flaws that can be planted. Every node is a proposer and an acceptor. */
import {
  type Context,
  choice,
  type Json,
  type Model,
  type NodeId,
  type Request,
} from '../../src/model/index.js';

const params = {
  bug: choice(['none', 'fast-read', 'unsynced-promise', 'stale-promise'], 'none', 'the planted bug'),
};

type Ballot = readonly [round: number, node: NodeId];
interface Slot {
  promised: Ballot;
  accepted: Ballot;
  value: Json;
}
interface Attempt {
  request: Request;
  ballot: Ballot;
  phase: 'prepare' | 'accept';
  votes: NodeId[];
  best: Ballot;
  value: Json;
  refused: boolean;
  tries: number;
}
interface State {
  round: number;
  slots: Record<string, Slot>;
  attempts: Record<number, Attempt>;
}
type Answer =
  | { kind: 'promise'; op: number; ballot: Ballot; accepted: Ballot; value: Json }
  | { kind: 'accepted'; op: number; ballot: Ballot }
  | { kind: 'nack'; op: number; ballot: Ballot; round: number };
type Message =
  | Request
  | Answer
  | { kind: 'prepare'; op: number; key: string; ballot: Ballot }
  | { kind: 'accept'; op: number; key: string; ballot: Ballot; value: Json }
  | { kind: 'synced'; to: NodeId; answer: Answer }
  | { kind: 'start'; op: number }
  | { kind: 'retry'; op: number };
interface Types {
  params: typeof params;
  state: State;
  messages: Message;
  conditions: 'a proposer retries' | 'an unfinished write is adopted';
}
type Ctx = Context<Types>;

const ZERO: Ballot = [0, 0];
const compare = (a: Ballot, b: Ballot) => a[0] - b[0] || a[1] - b[1];
const slotOf = (state: State, key: string) =>
  (state.slots[key] ??= { promised: ZERO, accepted: ZERO, value: null });

function toAll(ctx: Ctx, message: Message): void {
  for (const node of ctx.members) ctx.send(node, message);
}

function prepare(state: State, request: Request, tries: number, ctx: Ctx) {
  const ballot: Ballot = [++state.round, ctx.self];
  state.attempts[request.id] = {
    request,
    ballot,
    phase: 'prepare',
    votes: [],
    best: ZERO,
    value: null,
    refused: false,
    tries,
  };
  ctx.disk.write('round', state.round);
  ctx.disk.sync({ kind: 'start', op: request.id });
}
function completesQuorum(attempt: Attempt, from: NodeId, ctx: Ctx) {
  if (attempt.votes.includes(from)) return false;
  return attempt.votes.push(from) === (ctx.members.length >> 1) + 1;
}

export const caspaxos: Model<Types> = {
  name: 'caspaxos',
  about: 'A compare-and-set register per key, without a leader or a log.',
  source: 'Rystsov, CASPaxos, 2018',
  leavesOut: 'membership changes and deletion',
  params,
  sometimes: ['a proposer retries', 'an unfinished write is adopted'],
  init: (_saved, ctx) => ({
    round: (ctx.disk.read('round') ?? 0) as number,
    slots: (ctx.disk.read('slots') ?? {}) as State['slots'],
    attempts: {},
  }),
  on: {
    request: (state, request, ctx) => prepare(state, request, 0, ctx),
    start(state, { op }, ctx) {
      const attempt = state.attempts[op];
      if (attempt)
        toAll(ctx, { kind: 'prepare', op, key: String(attempt.request.key), ballot: attempt.ballot });
    },
    prepare(state, { from, op, key, ballot }, ctx) {
      const slot = slotOf(state, key);
      if (compare(ballot, slot.promised) <= 0)
        return ctx.send(from, { kind: 'nack', op, ballot, round: slot.promised[0] });
      slot.promised = ballot;
      const answer: Answer = { kind: 'promise', op, ballot, accepted: slot.accepted, value: slot.value };
      ctx.disk.write('slots', state.slots);
      if (ctx.params.bug === 'unsynced-promise') return ctx.send(from, answer);
      ctx.disk.sync({ kind: 'synced', to: from, answer });
    },
    promise(state, { from, op, ballot, accepted, value }, ctx) {
      const attempt = state.attempts[op];
      if (attempt?.phase !== 'prepare') return;
      if (ctx.params.bug !== 'stale-promise' && compare(ballot, attempt.ballot) !== 0) return;
      if (attempt.votes.length > 0 && compare(accepted, attempt.best) !== 0)
        ctx.sometimes('an unfinished write is adopted');
      if (compare(accepted, attempt.best) > 0) Object.assign(attempt, { best: accepted, value });
      if (!completesQuorum(attempt, from, ctx)) return;
      const { request } = attempt;
      if (request.f === 'read' && ctx.params.bug === 'fast-read') {
        delete state.attempts[op];
        return ctx.ok(request, attempt.value);
      }
      if (request.f === 'write') attempt.value = request.value!;
      if (request.f === 'cas') {
        const [expected, next] = request.value as [Json, Json];
        if (attempt.value === expected) attempt.value = next;
        else attempt.refused = true;
      }
      Object.assign(attempt, { phase: 'accept', votes: [] });
      toAll(ctx, {
        kind: 'accept',
        op,
        key: String(request.key),
        ballot: attempt.ballot,
        value: attempt.value,
      });
    },
    accept(state, { from, op, key, ballot, value }, ctx) {
      const slot = slotOf(state, key);
      if (compare(ballot, slot.promised) < 0)
        return ctx.send(from, { kind: 'nack', op, ballot, round: slot.promised[0] });
      Object.assign(slot, { promised: ballot, accepted: ballot, value });
      ctx.disk.write('slots', state.slots);
      ctx.disk.sync({ kind: 'synced', to: from, answer: { kind: 'accepted', op, ballot } });
    },
    synced: (_state, { to, answer }, ctx) => ctx.send(to, answer),
    accepted(state, { from, op, ballot }, ctx) {
      const attempt = state.attempts[op];
      if (
        attempt?.phase !== 'accept' ||
        compare(ballot, attempt.ballot) !== 0 ||
        !completesQuorum(attempt, from, ctx)
      )
        return;
      delete state.attempts[op];
      if (attempt.refused) ctx.no(attempt.request, 'another value');
      else ctx.ok(attempt.request, attempt.request.f === 'read' ? attempt.value : attempt.request.value!);
    },
    nack(state, { op, ballot, round }, ctx) {
      state.round = Math.max(state.round, round);
      const attempt = state.attempts[op];
      // After phase 2 has begun the change may be chosen, so only phase 1 is retried.
      if (attempt?.phase === 'prepare' && compare(ballot, attempt.ballot) === 0)
        ctx.after(ctx.random() * 10e6, { kind: 'retry', op });
    },
    retry(state, { op }, ctx) {
      const attempt = state.attempts[op];
      if (attempt?.phase !== 'prepare' || attempt.tries >= 3) return;
      ctx.sometimes('a proposer retries');
      prepare(state, attempt.request, attempt.tries + 1, ctx);
    },
  },
};
