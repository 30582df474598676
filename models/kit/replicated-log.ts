/**
 * Raft as a replicated log for any state machine, with fixed members. A node can hold one such log.
 *
 * A model adds `logParams` to its parameters, `LogMessage` to its messages and `logHandlers(…)` to its handlers, and
 * calls `flush` in `after`. The log uses the names `log`, `snapshot` and `term-and-vote` on the node's disk.
 */
import type {
  Context,
  Json,
  ModelTypes,
  NodeId,
  ParamsOf,
  Received,
  Request,
} from '../../src/model/index.js';
import { takeSnapshot } from './raft/apply.js';
import { campaign } from './raft/election.js';
import { handlers } from './raft/handlers.js';
import { entryAt } from './raft/log.js';
import type { RaftMessage } from './raft/messages.js';
import { params } from './raft/params.js';
import { appendCommand, replicate, sendAppend } from './raft/replication.js';
import { start } from './raft/start.js';
import type { State } from './raft/state.js';
import { syncLog } from './raft/storage.js';
import { handOver } from './raft/transfer.js';
import type { Ctx } from './raft/types.js';

export const logParams = {
  electionTimeout: params.electionTimeout,
  heartbeat: params.heartbeat,
  snapshotEvery: params.snapshotEvery,
} as const;

export type LogMessage = Exclude<RaftMessage, Request>;

/** The state machine. Its functions are called only from `flush`, and may propose commands. */
export interface StateMachine<Command, Saved> {
  /** Applies a committed command. All replicas apply commands in the same order, and replay them after a restart. */
  apply(command: Command, index: number): void;
  /** A copy of the state for a snapshot. Replicas share it, so it must never change. */
  save(): Saved;
  /** Replaces the state by a copy of `saved`. */
  restore(saved: Saved): void;
  /** Called when this node has become leader and has applied all committed commands from earlier terms. */
  lead(): void;
  /** Called when this node is no longer the leader. Commands that it proposed may still commit. */
  resign(): void;
}

/** The part of a model's `ctx` that the log uses. */
type Host = Pick<
  Context<ModelTypes & { messages: LogMessage }>,
  | 'self'
  | 'name'
  | 'disk'
  | 'send'
  | 'isSendingBulk'
  | 'setTimer'
  | 'cancelTimer'
  | 'monotonicClock'
  | 'wallClock'
  | 'count'
  | 'track'
  | 'meter'
  | 'random'
  | 'firstLeader'
  | 'holdClients'
  | 'releaseClients'
> & { readonly params: ParamsOf<typeof logParams> & { readonly preVote?: boolean } };

/** A snapshot holds the machine's state as the only key of Raft's own key-value store. */
const SAVED = 'state';

export class ReplicatedLog<Command, Saved = unknown> {
  /** True between the calls of `lead` and `resign`. A newer leader may already exist, so only a commit proves leadership. */
  isLeader = false;
  private readonly raft: State;
  private readonly ctx: Ctx;
  private applied = 0;
  private hasUnsent = false;

  /** Create the log in the model's `init`. `members` lists the nodes that hold this log, including this node. */
  constructor(
    private readonly host: Host,
    members: readonly NodeId[],
    private readonly machine: StateMachine<Command, Saved>,
  ) {
    this.ctx = raftContext(host, members);
    this.raft = start(this.ctx);
  }

  get term(): number {
    return this.raft.term;
  }

  /** The index of the last entry, committed or not. */
  get length(): number {
    const { snapshotIndex, entries } = this.raft.log;
    return snapshotIndex + entries.length;
  }

  /** The node to redirect to, if known. */
  get leader(): NodeId | undefined {
    return this.raft.leader;
  }

  /** Appends an immutable command and returns its index. May be called only while `isLeader` is true. */
  propose(command: Command): number {
    this.hasUnsent = true;
    return appendCommand(this.raft, { kind: 'custom', value: command }, this.ctx).index;
  }

  /** Sends the commit index to a follower now, rather than with the next entry or heartbeat. Requires `isLeader`. */
  announceCommit(follower: NodeId): void {
    sendAppend(this.raft, this.raft.peers.get(follower)!, this.ctx);
  }

  /**
   * Call this when it is known that there is no leader. The node then grants votes immediately, and starts an election
   * after the given delay in ns.
   */
  replaceLeader(after: number): void {
    this.raft.heardAt = -Infinity;
    this.raft.leader = undefined;
    this.ctx.setTimer({ kind: 'election' }, after);
  }

  /** The commands in this node's log that it has not applied, committed or not. */
  unapplied(): Command[] {
    return this.raft.log.entries.flatMap(({ index, command }) =>
      index > this.applied && command.kind === 'custom' ? [command.value as Command] : [],
    );
  }

  /** Starts an election in which the other nodes vote without delay, as in a transfer of leadership. */
  takeLead(): void {
    if (this.raft.role === 'follower') campaign(this.raft, true, this.ctx);
  }

  /** Transfers the leadership, if this node has it. Returns whether it has a successor, or needs none. */
  handOver(): boolean {
    return handOver(this.raft, this.ctx);
  }

  receive(message: Received<LogMessage>): void {
    handlers[message.kind](this.raft, message as never, this.ctx);
  }

  /** Passes commits and changes of leadership to the state machine, then sends and syncs new entries. */
  flush(): void {
    const { raft, ctx, machine } = this;
    if (this.isLeader && raft.role !== 'leader') {
      this.isLeader = false;
      machine.resign();
    }
    if (this.applied < raft.lastApplied) this.applyCommitted();
    if (!this.isLeader && raft.role === 'leader' && this.applied >= raft.noopIndex) {
      this.isLeader = true;
      machine.lead();
    }
    if (this.hasUnsent) replicate(raft, ctx);
    this.hasUnsent = false;
    syncLog(raft, ctx);
  }

  private applyCommitted(): void {
    const { raft, machine } = this;
    if (this.applied < raft.snapshot.index) {
      machine.restore(raft.machine.data.get(SAVED) as Saved);
      this.applied = raft.snapshot.index;
    }
    while (this.applied < raft.lastApplied) {
      const { command, index } = entryAt(raft.log, ++this.applied)!;
      if (command.kind === 'custom') machine.apply(command.value as Command, index);
    }
    const every = this.host.params.snapshotEvery;
    if (every === 0 || this.applied - raft.snapshot.index < every) return;
    raft.machine.data.set(SAVED, machine.save() as Json);
    takeSnapshot(raft, this.ctx);
  }
}

/** A model's handlers for all kinds of `LogMessage`. */
export function logHandlers<S>(logOf: (state: S) => Pick<ReplicatedLog<never>, 'receive'>) {
  const pass = (state: S, message: Received<LogMessage>): void => logOf(state).receive(message);
  const kinds = Object.keys(handlers).filter((kind) => kind !== 'request');
  return Object.fromEntries(kinds.map((kind) => [kind, pass])) as Record<LogMessage['kind'], typeof pass>;
}

/** Builds the context for Raft. It omits responses, reads and membership changes, because Raft gets no requests here. */
function raftContext(host: Host, members: readonly NodeId[]): Ctx {
  const { electionTimeout, heartbeat, preVote = true } = host.params;
  const ctx: Omit<Partial<Ctx>, 'params'> & { params: Partial<Ctx['params']> } = {
    self: host.self,
    members,
    disk: host.disk,
    params: {
      like: 'none',
      electionTimeout,
      heartbeat,
      lease: 2 * heartbeat,
      preVote,
      checkQuorum: true,
      maxBatch: 64,
      pipeline: 16,
      snapshotEvery: 0,
      initialMembers: 0,
    },
    name: host.name.bind(host),
    send: host.send.bind(host) as Ctx['send'],
    isSendingBulk: host.isSendingBulk.bind(host),
    setTimer: host.setTimer.bind(host) as Ctx['setTimer'],
    cancelTimer: host.cancelTimer.bind(host) as Ctx['cancelTimer'],
    monotonicClock: host.monotonicClock.bind(host),
    wallClock: host.wallClock.bind(host),
    count: host.count.bind(host),
    track: host.track.bind(host),
    meter: host.meter.bind(host),
    random: host.random.bind(host),
    firstLeader: host.firstLeader.bind(host),
    holdClients: host.holdClients.bind(host),
    releaseClients: host.releaseClients.bind(host),
    sometimes() {},
    announcePrimary() {},
  };
  return ctx as Ctx;
}
