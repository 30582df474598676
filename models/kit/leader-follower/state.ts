/** The initial state of a node, and functions on its log. */

import { epochAt, openLog } from '../durable-log.js';
import { emptyMachine } from '../key-value.js';
import { majorityOf } from '../majority.js';
import { checkpointOf } from './checkpoint.js';
import type { Ctx, Entry, Params, Position, State } from './types.js';

/** State that is persisted without delay, so that grants and promotions survive crashes. */
export interface Durable {
  readonly highest: number;
  readonly led: number;
}

export function createState(durable: Durable | undefined, isStreaming: boolean, ctx: Ctx): State {
  const { highest, led } = durable ?? { highest: 0, led: 0 };
  const { freed, nodes } = checkpointOf(ctx);
  const state: State = {
    ...openLog<Entry>(ctx, freed),
    id: ctx.self,
    isStreaming,
    fencing: ctx.params.fencing,
    copies: copiesOf(ctx.params, ctx.members.length),
    keeps: keeps(ctx.params, ctx.members.length),
    role: 'follower',
    epoch: highest,
    highest,
    led,
    leader: undefined,
    matched: 0,
    round: 0,
    commitIndex: 0,
    lastApplied: 0,
    replay: undefined,
    machine: emptyMachine(),
    pending: new Map(),
    grants: new Map(),
    lateElections: 0,
    peers: new Map(),
    streams: new Map(),
    startIndex: 0,
    backupIndex: Infinity,
    confirmedRound: 0,
    reads: [],
    beatAt: undefined,
    intervals: [],
  };
  nodes.set(ctx.self, { state, disk: ctx.disk });
  return state;
}

export const isWrite = ({ command }: Entry): boolean =>
  command.kind === 'operation' || (command.kind === 'custom' && command.isWrite);

/** Minimum number of durable copies of an acknowledged write. */
function copiesOf({ replication, acks }: Params, count: number): number {
  if (replication === 'async') return 1;
  return replication === 'sync' ? majorityOf(count) : 1 + Math.min(acks, count - 1);
}

/**
 * Whether acknowledged writes survive failovers. They do if every majority contains a copy of each write, and the
 * most up-to-date node of a majority is promoted.
 */
const keeps = (params: Params, count: number): boolean =>
  params.fencing &&
  params.promote === 'most-up-to-date' &&
  copiesOf(params, count) + majorityOf(count) > count;

/** Persists the epochs immediately. */
export const storeEpochs = ({ highest, led }: State, ctx: Ctx): void => ctx.persist({ highest, led });

/** Returns the epoch and index of the last durable log entry. */
export const positionOf = (state: State): Position => ({
  epoch: epochAt(state, state.durableIndex),
  index: state.durableIndex,
});

export const isBehind = (a: Position, b: Position): boolean =>
  a.epoch < b.epoch || (a.epoch === b.epoch && a.index < b.index);
