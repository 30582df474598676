/** What the controller records about a partition, and how it chooses the leader. */
import type { NodeId } from '../../../src/model/index.js';
import type { Isolation, LogRecord, PartitionView } from '../protocol.js';
import type { Params } from './params.js';
import { PublishIndex } from './publish-index.js';
import { StoredLog } from './stored-log.js';
import type { TransactionIndex } from './transaction-index.js';

export class Partition implements PartitionView {
  readonly logs: ReadonlyMap<NodeId, StoredLog>;
  /** `null` while the partition is offline. */
  leader: NodeId | null;
  /** The current leader, or the last one while the partition is offline. */
  lastLeader: NodeId;
  epoch = 0;
  inSync: readonly NodeId[];
  /**
   * Replicas that left `inSync` after the high watermark stopped advancing. They have all committed records (KIP-966).
   */
  eligible: readonly NodeId[] = [];
  /** Replicas that may have lost records in a crash, and have not been in sync since. */
  recovering: readonly NodeId[] = [];
  start = 0;
  highWatermark = 0;
  /** Set once a transaction has written to the partition. */
  transactions: TransactionIndex | undefined = undefined;
  /** The markers of ended transactions that the high watermark has yet to pass. */
  readonly dueMarkers = new Set<LogRecord>();
  /** Called with each record when it becomes visible to readers with `read-committed`. */
  readonly onCommit: ((record: LogRecord, offset: number) => void)[] = [];
  /** The lowest offset that each reader may still fetch. */
  readonly readers = new Map<string, number>();
  /** The offset up to which a backlog has been packed. */
  packedTo = 0;
  /** The records that were freed in the current and in the previous period. */
  freed = [new PublishIndex(), new PublishIndex()] as const;

  /** The first of `replicas` is the preferred leader. */
  constructor(
    readonly name: string,
    readonly topic: string,
    readonly replicas: readonly NodeId[],
    private readonly params: Params,
  ) {
    this.logs = new Map(replicas.map((node) => [node, new StoredLog()]));
    this.leader = this.lastLeader = replicas[0]!;
    this.inSync = replicas;
  }

  /** The log of `lastLeader`. */
  get log(): StoredLog {
    return this.logs.get(this.lastLeader)!;
  }

  get hasEnoughInSync(): boolean {
    return this.inSync.length >= this.params.minInsyncReplicas;
  }

  recordAt(offset: number): LogRecord | undefined {
    return offset < this.start || offset >= this.highWatermark ? undefined : this.log.recordAt(offset);
  }

  unreplicated(): readonly LogRecord[] {
    const { log, highWatermark } = this;
    return log
      .read(highWatermark, log.end, Infinity)
      .flatMap(({ offset, records }) => records.slice(Math.max(0, highWatermark - offset)));
  }

  endFor(isolation: Isolation): number {
    if (this.transactions === undefined || isolation === 'read-uncommitted') return this.highWatermark;
    return Math.min(this.highWatermark, this.transactions.firstOpen);
  }

  countFor(isolation: Isolation, from: number, to: number): number {
    return from >= to ? 0 : to - from - (this.transactions?.countHidden(isolation, from, to) ?? 0);
  }

  /** Raises the high watermark to `end`. */
  commit(end: number): void {
    const { log, transactions } = this;
    const stable = this.endFor('read-committed');
    for (let offset = this.highWatermark; transactions !== undefined && offset < end; offset++) {
      const record = log.recordAt(offset)!;
      transactions.add(offset, record);
      this.dueMarkers.delete(record);
    }
    this.highWatermark = Math.max(this.highWatermark, end);
    for (const listener of this.onCommit)
      for (let offset = Math.max(stable, log.start); offset < this.endFor('read-committed'); offset++)
        if (this.countFor('read-committed', offset, offset + 1) > 0) listener(log.recordAt(offset)!, offset);
  }

  retain(reader: string, offset: number): void {
    this.readers.set(reader, offset);
  }

  join(node: NodeId): void {
    this.inSync = [...this.inSync, node];
    this.recovering = without(this.recovering, node);
    this.eligible = this.hasEnoughInSync ? [] : without(this.eligible, node);
  }

  leave(node: NodeId): void {
    if (this.leader === node) this.lead(null);
    if (!this.inSync.includes(node)) return;
    const isFlawed = this.params.flaw === 'kip-966';
    if (isFlawed && this.inSync.length === 1) return;
    this.inSync = without(this.inSync, node);
    if (!this.hasEnoughInSync && !isFlawed) this.eligible = [...this.eligible, node];
  }

  /** Called when a replica has restarted and may have lost the end of its log. */
  distrust(node: NodeId): void {
    if (!this.inSync.includes(node)) this.recovering = [...without(this.recovering, node), node];
    this.eligible = without(this.eligible, node);
  }

  /** Gives an offline partition a leader, if a suitable replica is live. */
  elect(isLive: (node: NodeId) => boolean): void {
    if (this.leader !== null) return;
    const live = this.replicas.filter(isLive);
    const chosen =
      live.find((node) => this.inSync.includes(node)) ??
      live.find((node) => this.eligible.includes(node)) ??
      (this.params.uncleanElection ? live[0] : this.recover(live));
    if (chosen === undefined) return;
    if (!this.inSync.includes(chosen)) {
      if (!this.eligible.includes(chosen)) this.eligible = [];
      this.inSync = [];
      this.join(chosen);
    }
    this.lead(chosen);
  }

  lead(node: NodeId | null): void {
    this.leader = node;
    this.epoch++;
    if (node === null) return;
    this.lastLeader = node;
    this.highWatermark = Math.min(this.highWatermark, this.log.end);
    this.start = Math.min(this.start, this.highWatermark);
    this.transactions?.truncate(this.highWatermark);
  }

  /** If no replica is known to be complete, waits for the last leader and then chooses the most recent log. */
  private recover(live: readonly NodeId[]): NodeId | undefined {
    if (this.inSync.length + this.eligible.length > 0 || !live.includes(this.lastLeader)) return undefined;
    return live.reduce((best, node) => {
      const a = this.logs.get(node)!;
      const b = this.logs.get(best)!;
      return (a.lastEpoch - b.lastEpoch || a.end - b.end) > 0 ? node : best;
    });
  }
}

const without = (nodes: readonly NodeId[], node: NodeId) => nodes.filter((each) => each !== node);
