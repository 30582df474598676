/**
 * Single-decree Paxos as a user might write it, with heartbeats and statistics, and without any declarations for
 * explanations. Accepting a proposal does not raise the acceptor's promise (Brooker 2021).
 */
import type { Model, NodeId } from '../../../../src/model/index.js';
import { MS } from '../../../support/scenario.js';

type Vote = { readonly ballot: number; readonly value: string };

interface Paxos {
  params: Record<string, never>;
  rules: 'agreement';
  state: {
    promised: number;
    vote: Vote | null;
    proposal: Vote | null;
    highest: number;
    promisers: Set<NodeId>;
    votes: Map<NodeId, number>;
    chosen: string | null;
    leader: NodeId | null;
    beats: number;
    heardAt: number;
  };
  messages:
    | { readonly kind: 'tick' | 'beat' }
    | ({ readonly kind: 'propose' | 'accept' } & Vote)
    | { readonly kind: 'prepare' | 'accepted'; readonly ballot: number }
    | { readonly kind: 'promise'; readonly ballot: number; readonly vote: Vote | null };
}

const PROPOSALS = [
  { node: 0, at: 110, ballot: 1, value: 'a' },
  { node: 1, at: 130, ballot: 2, value: 'b' },
  { node: 0, at: 170, ballot: 3, value: 'c' },
];

export const paxos: Model<Paxos> = {
  name: 'paxos',
  about: 'Paxos',
  source: 'Paxos Made Simple',
  leavesOut: 'crashes',
  params: {},
  init(_, ctx) {
    ctx.setTimer({ kind: 'tick' }, 3 * MS);
    for (const { node, at, ballot, value } of PROPOSALS)
      if (node === ctx.self) ctx.after(at * MS, { kind: 'propose', ballot, value });
    const proposer = { proposal: null, highest: 0, promisers: new Set<NodeId>(), votes: new Map() };
    return { promised: 0, vote: null, ...proposer, chosen: null, leader: null, beats: 0, heardAt: 0 };
  },
  on: {
    tick(state, message, ctx) {
      state.beats++;
      ctx.broadcast({ kind: 'beat' });
      ctx.setTimer(message, 3 * MS);
    },
    beat(state, _, ctx) {
      state.heardAt = ctx.monotonicClock();
    },
    propose(state, { ballot, value }, ctx) {
      Object.assign(state, {
        proposal: { ballot, value },
        highest: 0,
        promisers: new Set(),
        votes: new Map(),
      });
      for (const node of ctx.members) ctx.send(node, { kind: 'prepare', ballot });
    },
    prepare(state, { ballot, from }, ctx) {
      if (ballot < state.promised) return;
      Object.assign(state, { promised: ballot, leader: from });
      ctx.send(from, { kind: 'promise', ballot, vote: state.vote });
    },
    promise(state, { ballot, vote, from }, ctx) {
      if (ballot !== state.proposal?.ballot || state.promisers.size >= 2) return;
      if (vote !== null && vote.ballot > state.highest)
        Object.assign(state, { highest: vote.ballot, proposal: { ballot, value: vote.value } });
      if (state.promisers.add(from).size < 2) return;
      for (const node of ctx.members) ctx.send(node, { kind: 'accept', ...state.proposal });
    },
    accept(state, { ballot, value, from }, ctx) {
      if (ballot < state.promised) return;
      state.vote = { ballot, value };
      ctx.send(from, { kind: 'accepted', ballot });
    },
    accepted(state, { ballot, from }) {
      if (ballot === state.proposal?.ballot && state.votes.set(from, ballot).size >= 2)
        state.chosen = state.proposal.value;
    },
  },
  rules: ['agreement'],
  monitor({ check }) {
    let first: string | null = null;
    return {
      after(_, { chosen }) {
        first ??= chosen;
        return chosen === null
          ? undefined
          : check('agreement', chosen === first, () => 'two values are chosen');
      },
    };
  },
};

/** db/3 hears of no ballot, votes in ballot 2, and then receives the delayed proposal of ballot 1. */
export const PAXOS = `
name: Paxos
duration: 200ms
nodes:
  db: { model: paxos, count: 3 }
faults:
  - { at: 105ms, for: 10ms, drop-next: db/3, message: prepare }
  - { at: 105ms, for: 10ms, drop-next: db/1, message: accept }
  - { at: 105ms, for: 10ms, drop-next: db/2, message: accept }
  - { at: 105ms, for: 45ms, hold-next: db/3, message: accept }
  - { at: 125ms, for: 10ms, drop-next: db/3, message: prepare }
  - { at: 125ms, for: 10ms, drop-next: db/1, message: accept }
  - { at: 165ms, for: 10ms, drop-next: db/2, message: prepare }
expect:
  - invariant(db)
`;
