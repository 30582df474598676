/**
 * The storage of a compiled database that a fault may affect. The model's own log does the replication, the elections and the
 * recovery, so a failover exists only once. The tier supplies the connections, the reads and the row locks.
 */

import { Fifo, type Json, type NodeId, type Received } from '../../../src/model/index.js';
import type { Server } from '../../../src/sim/compiled/index.js';
import {
  type LogRecord,
  latestVersion,
  remember,
  type SessionResponse,
  type Version,
} from '../../kit/transactions/data.js';
import { type Arbiter, arbiterOf } from '../database/arbiter.js';
import type { Command } from '../database/contents.js';
import type { Writer } from '../database/start.js';
import { StreamingLog, type StreamingMessage } from '../database/streaming.js';
import type { State } from '../database/types.js';
import { type Storage, storageOf } from './storage.js';
import { LogTransport } from './transport.js';
import { responseTo, type Write, Writes } from './writes.js';
import type { WrittenKeys } from './written-keys.js';

const NONE: readonly never[] = [];

/**
 * A write as a command of the log, and as the version of its row at every node. It is one object, because a log cannot be freed while
 * a node is down. Read committed needs no timestamps and no older versions, and of the number of a transaction only its term.
 */
class LoggedWrite implements Version {
  constructor(
    readonly id: number,
    readonly term: number,
    readonly key: Json,
    readonly value: Json,
    readonly session: number,
    readonly sequence: number,
  ) {}

  get response(): SessionResponse {
    return responseTo(this, this.value);
  }

  get kind(): 'transaction' {
    return 'transaction';
  }
  get f(): string {
    return 'write';
  }
  get record(): LogRecord {
    return { kind: 'commit', id: 0, commit: this, writes: [this], others: NONE, response: this.response };
  }
  get at(): number {
    return 0;
  }
  get overwrittenAt(): number {
    return Infinity;
  }
  get number(): number {
    return 1;
  }
  get older(): undefined {
    return undefined;
  }
}

function receive(server: Server, message: Received<StreamingMessage>): void {
  const { log } = server.node.state as State;
  (log as StreamingLog).receive(message);
  storageOf(server).flush!();
}

export class RecoverableStorage implements Storage, Writer {
  writes: Writes | undefined = undefined;
  /** The writes that are in the log, and are not committed yet. */
  private readonly proposed = new Fifo<Write>();
  private readonly arbiter: Arbiter | undefined;

  readonly transport: LogTransport;

  constructor(
    private readonly server: Server,
    private readonly written: WrittenKeys,
  ) {
    this.transport = new LogTransport(server, receive);
    const { members, params } = server.node.ctx;
    this.arbiter = arbiterOf(members, params);
  }

  get leader(): NodeId | undefined {
    return this.state.log.leader;
  }

  get servesReads(): boolean {
    const { log } = this.state;
    return log instanceof StreamingLog && log.hasRecovered;
  }

  calledBy(node: NodeId): void {
    this.arbiter?.callers.add(node);
  }

  read(key: Json): Json {
    return this.written.mayHave(key) ? latestVersion(this.state.contents.data, key).value : null;
  }

  flush(): void {
    this.state.log.flush();
    this.writes?.flushed();
  }

  crashed(): void {
    this.writes = undefined;
  }

  lead({ contents }: State): void {
    this.proposed.clear();
    this.writes = new Writes(this.server, this, contents.data.responses);
  }

  propose(write: Write): void {
    const { log } = this.state;
    const { key, value } = write;
    const { operationSeed, session, sequence } = write.job.request.identity!;
    this.written.add(key);
    this.proposed.push(write);
    log.propose(new LoggedWrite(operationSeed, log.term, key, value, session, sequence), true);
  }

  /** Does what the model's state machine does with a write. */
  applies(command: Command, { contents, leader }: State): boolean {
    if (!(command instanceof LoggedWrite)) return false;
    const { node, tier } = this.server;
    const { key, value } = command;
    remember(contents.data, command.response);
    contents.data.rows.set(key, command);
    contents.version++;
    if (tier.world.storedValues !== undefined) node.ctx.version(key, value, [command.term, contents.version]);
    if (leader !== undefined) this.logged();
    return true;
  }

  logged(): void {
    this.writes!.committed(this.proposed.shift()!);
  }

  resign(): void {
    this.writes!.resign();
    this.writes = undefined;
  }

  private get state(): State {
    return this.server.node.state as State;
  }
}
