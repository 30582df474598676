/**
 * The storage of a compiled database that a fault may affect. The model's own log does the replication, the elections and the
 * recovery, so a failover exists only once. The tier supplies the connections, the reads and the row locks.
 */

import { Fifo, type Json, type NodeId } from '../../../src/model/index.js';
import type { Server } from '../../../src/sim/compiled/index.js';
import { latestVersion } from '../../kit/transactions/data.js';
import { newNumber } from '../../kit/transactions/shards.js';
import { type Arbiter, arbiterOf } from '../database/arbiter.js';
import type { Writer } from '../database/start.js';
import { StreamingLog } from '../database/streaming.js';
import type { State } from '../database/types.js';
import type { Storage } from './storage.js';
import { type Write, Writes } from './writes.js';

/** Under read committed, nothing reads the timestamp of a commit. */
const COMMIT = { at: 0, overwrittenAt: Infinity };
const NONE: readonly never[] = [];

export class RecoverableStorage implements Storage, Writer {
  writes: Writes | undefined = undefined;
  /** The writes that are in the log, and are not committed yet. */
  private readonly proposed = new Fifo<Write>();
  private readonly arbiter: Arbiter | undefined;

  constructor(private readonly server: Server) {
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
    return latestVersion(this.state.contents.data, key).value;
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
    const { leader, log } = this.state;
    const { key, value } = write;
    const record = {
      kind: 'commit',
      id: newNumber(leader!),
      commit: COMMIT,
      writes: [{ key, value }],
      others: NONE,
      response: write.response(),
    } as const;
    this.proposed.push(write);
    log.propose(
      { kind: 'transaction', record, id: write.job.request.identity!.operationSeed, f: 'write' },
      true,
    );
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
