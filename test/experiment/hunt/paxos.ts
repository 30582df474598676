/** Single-decree Paxos for each key, with the bug that accepting a proposal does not raise the acceptor's promise. */

import type { Json } from '../../../src/kernel/json.js';
import type { AnyModel, Model, NodeId, Request } from '../../../src/model/index.js';

type Vote = { readonly ballot: number; readonly value: Json };
type About = { readonly key: string; readonly ballot: number };

type Messages =
  | Request
  | ({ readonly kind: 'prepare' | 'accepted' } & About)
  | ({ readonly kind: 'promise'; readonly vote: Vote | null } & About)
  | ({ readonly kind: 'accept'; readonly value: Json } & About);

interface Round {
  readonly request: Request;
  readonly promised: Set<NodeId>;
  readonly accepted: Set<NodeId>;
  vote: Vote | null;
  value?: Json;
}

interface State {
  readonly promises: Map<string, number>;
  readonly votes: Map<string, Vote>;
  readonly rounds: Map<number, Round>;
  readonly decided: Map<string, Json>;
}

export type Bug = 'none' | 'accept keeps the promise' | 'duplicates count';

/** Every request starts a round. The monitor checks that one value is chosen for each key. */
export function paxos(bug: Bug): AnyModel {
  const model: Model<{
    params: Record<string, never>;
    state: State;
    messages: Messages;
    rules: 'agreement';
  }> = {
    name: 'paxos',
    about: 'Paxos',
    source: 'Paxos Made Simple',
    leavesOut: 'crashes',
    params: {},
    init: () => ({ promises: new Map(), votes: new Map(), rounds: new Map(), decided: new Map() }),
    on: {
      request({ rounds }, request, ctx) {
        const ballot = (rounds.size + 1) * ctx.members.length + ctx.self;
        rounds.set(ballot, { request, promised: new Set(), accepted: new Set(), vote: null });
        for (const node of ctx.members) ctx.send(node, { kind: 'prepare', key: String(request.key), ballot });
      },
      prepare({ promises, votes }, { key, ballot, from }, ctx) {
        if (ballot < (promises.get(key) ?? 0)) return;
        promises.set(key, ballot);
        ctx.send(from, { kind: 'promise', key, ballot, vote: votes.get(key) ?? null });
      },
      promise({ rounds }, { key, ballot, vote, from }, ctx) {
        const round = rounds.get(ballot)!;
        if (round.value !== undefined) return;
        round.promised.add(from);
        if (vote !== null && vote.ballot > (round.vote?.ballot ?? 0)) round.vote = vote;
        if (2 * round.promised.size <= ctx.members.length) return;
        round.value = round.vote?.value ?? round.request.value!;
        for (const node of ctx.members) ctx.send(node, { kind: 'accept', key, ballot, value: round.value });
      },
      accept({ promises, votes }, { key, ballot, value, from }, ctx) {
        if (ballot < (promises.get(key) ?? 0)) return;
        if (bug !== 'accept keeps the promise') promises.set(key, ballot);
        votes.set(key, { ballot, value });
        ctx.send(from, { kind: 'accepted', key, ballot });
      },
      accepted({ rounds, decided }, { key, ballot, from }, ctx) {
        const { accepted, request, value } = rounds.get(ballot)!;
        const before = accepted.size;
        accepted.add(bug === 'duplicates count' ? before : from);
        if (accepted.size === before || accepted.size !== Math.floor(ctx.members.length / 2) + 1) return;
        decided.set(key, value!);
        ctx.ok(request, value!);
      },
    },
    rules: ['agreement'],
    monitor({ check }) {
      const chosen = new Map<string, Json>();
      return {
        after(_, { decided }) {
          for (const [key, value] of decided) {
            const first = chosen.get(key) ?? value;
            const violation = check('agreement', first === value, () => `${first} and ${value} are chosen`);
            if (violation !== undefined) return violation;
            chosen.set(key, value);
          }
          return undefined;
        },
      };
    },
  };
  return model;
}

export const PAXOS = `
name: Paxos
duration: 3s
nodes:
  db: { model: ./paxos.js, count: 3 }
network: { latency: 'uniform(1ms, 100ms)', loss: 30% }
clients:
  app:
    count: 3
    target: db
    arrivals: poisson(40/s)
    operations: { write: 100% }
    keys: uniform(20)
    balance: random
    timeout: 200ms
    attempts: 3
expect:
  - invariant(db)
`;
