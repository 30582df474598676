/**
 * The parameters, messages, state and quorums of PBFT.
 *
 * A slot is the paper's sequence number. A command stands for its own digest. No simulated node forges signatures, so a
 * certificate is represented by the statement that it proves.
 */
import {
  type Context,
  change,
  count,
  type NodeId,
  type Received,
  type Request,
  withChanges,
} from '../../../src/model/index.js';
import { capacityParams } from '../../kit/capacity.js';
import { formerly } from '../../kit/former.js';
import type { Machine, Operation } from '../../kit/key-value.js';
import { FAILURE_TIMEOUT_CHANGES, HEARTBEAT_CHANGES, IF_STATED, shared } from '../../kit/params.js';
import type { Command, Replica } from '../replica/replica.js';

export const params = withChanges(
  {
    electionTimeout: shared.electionTimeout(
      '250ms',
      'An election is a view change, and only the execution of the oldest waiting request counts as such a message. The time doubles with each further view change until a request is executed',
    ),
    heartbeat: shared.heartbeat(
      '50ms',
      'Only a node that has executed nothing for this time sends one. The others then repeat the messages that it lacks',
    ),
    checkpointPeriod: count(
      100,
      'Number of log entries between checkpoints. At most twice as many entries can follow the last stable checkpoint',
      { min: 1 },
    ),
    service: formerly(capacityParams.service, '0ms', '0.6.0-dev'),
  },
  {
    electionTimeout: FAILURE_TIMEOUT_CHANGES,
    heartbeat: HEARTBEAT_CHANGES,
    checkpointPeriod: change.more(['overload', 'latency'], IF_STATED),
  },
);

export const conditions = [
  'a new view begins',
  'a new view takes over a prepared request',
  'a new view fills a gap with a no-op',
  'a view change times out',
  'a checkpoint becomes stable',
  'a node fetches the state of a checkpoint',
  'a retried request gets the response stored in its session',
] as const;

/** The assignment of a command to a slot in a view. */
export type Proposal = { readonly view: number; readonly slot: number; readonly command: Command };
export type Checkpoint = { readonly slot: number; readonly digest: number };

type Of<Kind, Fields = unknown> = { readonly kind: Kind } & Readonly<Fields>;
export type ViewChange = Of<
  'viewChange',
  { view: number; stable: Checkpoint; prepared: readonly Proposal[] }
>;
/** Each node computes the paper's set O from `proofs`, as it would have to in order to verify it. */
export type NewView = Of<'newView', { view: number; proofs: readonly ViewChange[] }>;
/** `committed` is the slot up to which the sender needs no more messages of its view. */
export type Status = Of<
  'status',
  { view: number; isChanging: boolean; stable: Checkpoint; committed: number; executed: number }
>;
/** `commands` lead from the slot `after` to the checkpoint. */
export type Transfer = Of<'state', { stable: Checkpoint; after: number; commands: readonly Command[] }>;
export type Vote = Received<Of<'prepare' | 'commit', Proposal>>;

export type PbftMessage =
  | Request
  | Of<'relay', { operation: Operation }>
  | Of<'prePrepare', Proposal>
  | Of<'prepare', Proposal>
  | Of<'commit', Proposal>
  | Of<'checkpoint', Checkpoint>
  | ViewChange
  | NewView
  | Status
  | Transfer
  | Of<'tick'>
  | Of<'timeout'>;

/** The messages of the current view for one slot. */
export interface Entry {
  /** The command of the accepted pre-prepare. */
  command: Command | undefined;
  phase: 'open' | 'prepared' | 'committed';
  readonly prepares: Map<NodeId, Command>;
  readonly commits: Map<NodeId, Command>;
}

/** An operation that a node knows of, and has not executed. */
export interface Waiting {
  readonly operation: Operation;
  /** The client's latest attempt, unless the operation was only relayed. */
  request: Request | undefined;
  /** The last view in which this node has proposed it, or -1. */
  proposedIn: number;
  /** Whether it was already waiting at the last tick. */
  isOverdue: boolean;
}

export interface State extends Pick<Replica, 'decided' | 'ahead'> {
  role: 'leader' | 'follower' | 'view-change';
  view: number;
  readonly log: Map<number, Entry>;
  /** For each slot after the stable checkpoint, what was prepared in the latest view. */
  readonly prepared: Map<number, Proposal>;
  /** At the primary, the last slot that is taken. */
  assigned: number;
  /** By session, the oldest first. */
  readonly waiting: Map<number, Waiting>;
  readonly machine: Machine;
  /** The digest of `decided`. */
  digest: number;
  /** Its slot is the low-water mark. */
  stable: Checkpoint;
  /** For each later checkpoint, the digests that the nodes have reported. */
  readonly checkpoints: Map<number, Map<NodeId, number>>;
  /** The latest of each node. */
  readonly viewChanges: Map<NodeId, ViewChange>;
  /** The message that began the latest view which this node has entered. */
  newView: NewView | undefined;
  /** The number of view changes since a request was executed. */
  attempts: number;
  isTimerSet: boolean;
  executedAtTick: number;
}

export interface Pbft {
  params: typeof params;
  state: State;
  messages: PbftMessage;
  measures: 'failover';
  conditions: (typeof conditions)[number];
  rules: 'agreement';
}
export type Ctx = Context<Pbft>;

/** The number f of faulty nodes that a group of this size tolerates (§3). */
export const toleratedOf = (nodes: number): number => Math.floor((nodes - 1) / 3);

/** The smallest size at which two quorums share an honest node. For 3f + 1 nodes, it is 2f + 1. */
export const quorumOf = (nodes: number): number => Math.ceil((nodes + toleratedOf(nodes) + 1) / 2);

export const primaryOf = (view: number, { members }: Ctx): NodeId => members[view % members.length]!;
