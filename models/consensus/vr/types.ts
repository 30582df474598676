/**
 * The parameters, messages and state of Viewstamped Replication.
 *
 * The paper's op-number is the length of `log`, and its commit-number is the length of `decided`.
 */

import {
  type Context,
  change,
  choice,
  type NodeId,
  type Request,
  withChanges,
} from '../../../src/model/index.js';
import { fencing } from '../../kit/fencing.js';
import { FAILURE_TIMEOUT_CHANGES, HEARTBEAT_CHANGES, shared } from '../../kit/params.js';
import { CONDITIONS, type Command, type Replica } from '../replica/replica.js';

const definitions = {
  electionTimeout: shared.electionTimeout(
    'uniform(150ms, 300ms)',
    'An election is a view change. If it takes longer than this time, the next view change begins',
  ),
  heartbeat: shared.heartbeat('50ms', 'At this interval, a recovering node also repeats its request'),
  fencing,
  flaw: choice(
    ['none', 'state-transfer', 'diskless-recovery'],
    'none',
    'A published error to reproduce. With `state-transfer`, a node that hears of a later view truncates its log and joins that view before the new state has arrived (Vanlightly 2022). With `diskless-recovery`, a node does not store its view number, so a crash makes it forget its view-change messages (Michael et al. 2017)',
  ),
} as const;

export const params = withChanges(definitions, {
  electionTimeout: FAILURE_TIMEOUT_CHANGES,
  fencing: change.to(true, 'safety'),
  flaw: change.to('none', 'safety'),
  heartbeat: HEARTBEAT_CHANGES,
});

export const conditions = [
  ...CONDITIONS,
  'a view change times out',
  'a node fetches missing entries of its view',
  'a node fetches the state of a later view',
  'a node recovers',
] as const;

type InView<Kind, Fields = unknown> = { readonly kind: Kind; readonly view: number } & Readonly<Fields>;
type Log = readonly Command[];

export type Prepare = InView<'prepare', { op: number; command: Command; commit: number }>;
export type PrepareOk = InView<'prepareOk', { op: number }>;
export type Commit = InView<'commit', { commit: number }>;
export type StartViewChange = InView<'startViewChange'>;
export type DoViewChange = InView<'doViewChange', { log: Log; normalView: number; commit: number }>;
export type StartView = InView<'startView', { log: Log; commit: number }>;
export type GetState = InView<'getState', { after: number }>;
/** `log` holds the entries after the op-number `after`. */
export type NewState = InView<'newState', { after: number; log: Log; commit: number }>;
/** `view` is the view that the recovering node has read from its disk. */
export type Recovery = InView<'recovery', { nonce: number }>;
/** Only the primary sends its log. */
export type RecoveryResponse = InView<'recoveryResponse', { nonce: number; log: Log | null; commit: number }>;

export type VrMessage =
  | Request
  | Prepare
  | PrepareOk
  | Commit
  | StartViewChange
  | DoViewChange
  | StartView
  | GetState
  | NewState
  | Recovery
  | RecoveryResponse
  | { readonly kind: 'tick' }
  | { readonly kind: 'timeout' };

/** All that survives a crash: the number of restarts, and the latest view change that the node took part in. */
export type Durable = { readonly restarts: number; readonly view: number };

export interface State extends Replica {
  /** `leader` (the primary) and `follower` (a backup) are the paper's status "normal". */
  role: 'leader' | 'follower' | 'view-change' | 'state-transfer' | 'recovering';
  view: number;
  /** The latest view in which the status was normal. */
  normalView: number;
  log: Command[];
  /** The nonce of this node's recovery. */
  readonly restarts: number;
  /** At the primary, the last op-number that each backup has acknowledged. */
  readonly acknowledged: Map<NodeId, number>;
  /** At a backup, the entries of this view that arrived before their predecessors, by op-number. */
  readonly early: Map<number, Command>;
  /** The senders of `startViewChange` for this view, including this node. */
  readonly changing: Set<NodeId>;
  readonly offers: Map<NodeId, DoViewChange>;
  readonly responses: Map<NodeId, RecoveryResponse>;
}

export interface Vr {
  params: typeof params;
  state: State;
  messages: VrMessage;
  measures: 'failover';
  conditions: (typeof conditions)[number];
  rules: 'agreement';
}
export type Ctx = Context<Vr>;
