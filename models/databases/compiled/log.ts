/**
 * The log of a compiled database that no fault affects: group commit, streaming to the replicas, and their replay.
 *
 * It equals `kit/leader-follower/` in its first epoch, and `kit/local-log.ts` for one node. All logs are then prefixes of one
 * list, so a node and a message need only positions. Heartbeats are here too, because they carry entries and acknowledgements.
 * If a timeout of the protocol could expire, the run goes to the general engine.
 */

import type { Instant, Json, NodeId } from '../../../src/model/index.js';
import {
  Action,
  objectList,
  type Packet,
  type Server,
  type Station,
} from '../../../src/sim/compiled/index.js';
import { SYNC_TIMEOUT } from '../../kit/group-commit.js';
import { BATCH_MAX } from '../../kit/leader-follower/sending.js';
import { LagMeter } from '../../kit/replay.js';
import { reportReplication, type Streams } from '../../kit/replication-meter.js';
import { remember } from '../../kit/transactions/data.js';
import { protocolParams } from '../database/streaming.js';
import type { Ctx } from '../database/types.js';
import { Rows } from './rows.js';
import type { Storage } from './storage.js';
import { responseTo, type Write, Writes } from './writes.js';
import { WrittenKeys } from './written-keys.js';

/** With replicas, the first entry begins the epoch, and writes nothing. */
const isWrite = (index: number): boolean => index > 1;

/** Entries are dropped in batches of at least this size. */
const FREED_MIN = 64;

export class Log {
  readonly written = new WrittenKeys();
  readonly lag: LagMeter;
  readonly replicas: Replica[] = [];
  /** The entries after `freed`. */
  private entries: Write[] = [];
  private freed = 1;
  private primary: Primary | undefined = undefined;

  constructor(members: readonly NodeId[], onLag: (lag: number) => void) {
    this.lag = new LagMeter(members, onLag);
  }

  /** Starts a node. */
  join(server: Server): Member {
    if (server.node.group.members.length > 1) server.node.ctx.track('role', 'follower');
    if (this.primary !== undefined) return this.replicas[this.replicas.push(new Replica(server, this)) - 1]!;
    this.primary = new Primary(server, this);
    return this.primary;
  }

  append(write: Write): void {
    this.written.add(write.key);
    this.entries.push(write);
  }

  at(index: number): Write {
    return this.entries[index - this.freed - 1]!;
  }

  /** Drops the entries that all nodes have applied. */
  free(): void {
    const count =
      this.replicas.reduce((least, { applied }) => Math.min(least, applied), this.primary!.applied) -
      this.freed;
    if (count < FREED_MIN || 2 * count <= this.entries.length) return;
    this.entries = this.entries.slice(count);
    this.freed += count;
  }
}

/** The log and the rows of one node. */
abstract class Member implements Storage {
  writes: Writes | undefined = undefined;
  private readonly rows = new Rows();
  leader: NodeId | undefined = undefined;
  last = 0;
  durable = 0;
  applied = 0;
  private syncing = 0;
  private readonly syncEnd = new Action(this.endSync.bind(this));
  protected readonly ctx: Ctx;

  constructor(
    readonly server: Server,
    readonly log: Log,
  ) {
    this.ctx = server.node.ctx;
  }

  get servesReads(): boolean {
    return this.leader !== this.server.id;
  }

  read(key: Json): Json {
    return this.log.written.mayHave(key) ? this.rows.get(key) : null;
  }

  /** One sync at a time covers all entries so far. */
  protected sync(): void {
    if (this.last === this.durable || this.syncing > this.durable) return;
    const { server } = this;
    this.syncing = this.last;
    if (server.startSync(this.syncEnd) >= SYNC_TIMEOUT)
      server.tier.giveUp('a disk sync that a database repeats');
  }

  private endSync(): void {
    this.durable = this.syncing;
    this.synced();
  }

  protected abstract synced(): void;

  /** Applies the next entry, and returns it if it is a write. */
  protected applyNext(): Write | undefined {
    if (!isWrite(++this.applied)) return undefined;
    const write = this.log.at(this.applied);
    this.rows.set(write.key, write.value);
    if (this.server.tier.world.storedValues !== undefined)
      this.ctx.version(write.key, write.value, [this.applied]);
    return write;
  }
}

/** A replica, as the primary knows it. */
interface Peer {
  readonly id: NodeId;
  next: number;
  match: number;
  isProbing: boolean;
  heardAt: Instant;
  /** The messages to it that are not in use. */
  readonly unused: Append[];
}

class Primary extends Member {
  round = 0;
  private readonly peers: readonly Peer[];
  private readonly params: ReturnType<typeof protocolParams>;
  /** The number of replicas that must have an entry on disk. */
  private readonly acks: number;
  private readonly streams: Streams = new Map();
  private readonly heartbeat = new Action(this.beat.bind(this));

  constructor(server: Server, log: Log) {
    super(server, log);
    const { ctx } = this;
    this.peers = ctx.members
      .slice(1)
      .map((id) => ({ id, next: 1, match: 0, isProbing: false, heardAt: -0, unused: objectList() }));
    this.params = protocolParams(ctx.params, ctx.members.length);
    const { replication, acks } = this.params;
    this.acks = Math.min(
      this.peers.length,
      replication === 'sync' ? Infinity : replication === 'semi-sync' ? acks : 0,
    );
    this.leader = server.id;
    this.last = 1;
    if (this.peers.length === 0) this.durable = 1;
    else {
      ctx.track('role', 'leader');
      ctx.track('epoch', ctx.members.length);
      this.beat();
    }
    this.commit();
  }

  propose(entry: Write): void {
    this.log.append(entry);
    this.last++;
    this.sync();
  }

  protected synced(): void {
    for (const peer of this.peers) if (!peer.isProbing) this.send(peer, false);
    this.commit();
  }

  private commit(): void {
    const { peers, acks, applied: before, server } = this;
    const copied = acks === 0 ? Infinity : peers.map(({ match }) => match).sort((a, b) => b - a)[acks - 1]!;
    while (this.applied < Math.min(this.durable, copied)) {
      const entry = this.applyNext();
      if (entry !== undefined) {
        remember(this.writes!, responseTo(entry.job.request.identity!, entry.value));
        this.writes!.committed(entry);
      } else {
        this.writes = new Writes(server, this, new Map());
        this.ctx.announcePrimary();
      }
    }
    this.sync();
    if (this.applied === before) return;
    this.writes!.flushed();
    if (peers.length > 0) this.log.lag.committed(server.id, this.applied, isWrite, server.tier.loop.now);
    if (isWrite(this.applied)) this.log.free();
  }

  private beat(): void {
    const { peers, params, last: end } = this;
    const { tier } = this.server;
    const next = tier.loop.now + params.heartbeat;
    if (
      this.log.replicas.some(({ heardAt }) => next - heardAt >= params.electionTimeout()) ||
      (this.acks > 0 && peers.some(({ heardAt }) => next - heardAt > params.syncTimeout))
    )
      tier.giveUp('a node of a database that seems to have failed');
    reportReplication(
      this.streams,
      peers.map(({ id, match }) => ({ id, end, confirmed: match })),
      this.ctx,
    );
    this.round++;
    for (const peer of peers) this.send(peer, true);
    tier.loop.after(params.heartbeat, this.heartbeat);
  }

  private send(peer: Peer, isBeat: boolean): void {
    const previous = peer.next - 1;
    const count = Math.max(0, Math.min(BATCH_MAX, this.durable - previous));
    if (!peer.isProbing) peer.next += count;
    this.server.tier.carry(this.server.id, peer.id, this.appendFor(peer, previous, previous + count, isBeat));
  }

  appendFor(peer: Peer, previous: number, last: number, isBeat: boolean): Append {
    const append = peer.unused.pop() ?? new Append(this, peer);
    append.isReply = false;
    append.previous = previous;
    append.last = last;
    append.index = this.applied;
    append.round = this.round;
    append.isBeat = isBeat;
    return append;
  }

  acknowledged({ peer, previous, last, index }: Append): void {
    peer.heardAt = this.server.tier.loop.now;
    if (last < previous) {
      // The append has overtaken an earlier one.
      if (previous <= peer.match || (peer.isProbing && previous !== peer.next - 1)) return;
      peer.isProbing = true;
      peer.next = Math.max(peer.match, last) + 1;
      this.send(peer, false);
      return;
    }
    peer.match = Math.max(peer.match, index);
    if (last + 1 >= peer.next) {
      peer.next = last + 1;
      peer.isProbing = false;
    }
    if (!peer.isProbing && peer.next <= this.durable) this.send(peer, false);
    if (this.acks > 0) this.commit();
  }
}

class Replica extends Member {
  heardAt: Instant = -0;
  private latest: Append | undefined = undefined;
  private round = 0;
  /** The last entry that has been given to `replay`. */
  private queued = 0;
  private readonly replay: Station = this.server.station('replay');
  private readonly replayEnd = { done: this.replayed.bind(this) };

  receive(append: Append): void {
    this.leader = append.primary.server.id;
    this.heardAt = this.server.tier.loop.now;
    this.latest = append;
    this.round = Math.max(this.round, append.round);
    if (append.previous <= this.last) {
      this.last = Math.max(this.last, append.last);
      this.replayUpTo(Math.min(append.index, this.last));
    }
    this.acknowledge(append);
  }

  protected synced(): void {
    this.replayUpTo(this.durable);
    this.acknowledge(this.latest!.primary.appendFor(this.latest!.peer, 0, 0, false));
  }

  private acknowledge(append: Append): void {
    append.isReply = true;
    append.last = this.last;
    append.index = this.durable;
    append.round = this.round;
    this.server.tier.carry(this.server.id, this.leader!, append);
    this.sync();
  }

  private replayUpTo(index: number): void {
    while (this.queued < index) {
      const isIdle = this.applied === this.queued;
      const time = isWrite(++this.queued) ? this.ctx.params.applyTime() : 0;
      if (time === 0 && isIdle) this.replayed();
      else this.replay.chore(time, this.replayEnd);
    }
  }

  private replayed(): void {
    this.applyNext();
    this.log.lag.applied(this.server.id, this.applied, this.server.tier.loop.now);
  }
}

/** The entries after `previous` up to `last`. It returns as the reply, in which `last` is the end of the replica's log. */
class Append implements Packet {
  readonly arrival = new Action(this.arrive.bind(this), true);
  isReply = false;
  previous = 0;
  last = 0;
  /** The last committed entry. In the reply, it is the last one on the replica's disk. */
  index = 0;
  round = 0;
  isBeat = false;

  constructor(
    readonly primary: Primary,
    readonly peer: Peer,
  ) {}

  private arrive(): void {
    const { primary, peer } = this;
    primary.server.tier.world.network.delivered++;
    if (this.isReply) {
      primary.acknowledged(this);
      peer.unused.push(this);
    } else primary.log.replicas[peer.id - primary.server.id - 1]!.receive(this);
  }

  /** For the diagram of a report. It has the positions of the entries, and not their contents. */
  message() {
    const { previous: prevIndex, last, index, round, isBeat: beat } = this;
    const epoch = this.primary.server.node.group.members.length;
    if (this.isReply)
      return last < prevIndex
        ? { kind: 'mismatch', epoch, prevIndex, next: last + 1, round }
        : { kind: 'appended', epoch, matched: last, index, round };
    const entries = Array.from({ length: last - prevIndex }, (_, i) => ({ index: prevIndex + 1 + i, epoch }));
    return {
      kind: 'append',
      epoch,
      prevIndex,
      prevEpoch: prevIndex && epoch,
      entries,
      commit: index,
      round,
      beat,
    };
  }
}
