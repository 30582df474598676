/** The write-ahead log of a store without replicas, with group commit and checkpoints. */

import { type Context, Fifo, type Message, type ModelTypes } from '../../src/model/index.js';
import { noteWritten } from './engine/store.js';
import { finishSync, noWrites, type Synced, startSync } from './group-commit.js';
import type { StateMachine } from './replicated-log.js';

/** The state after `index` records, and the records that were not applied yet. Later records are in `file`. */
interface Checkpoint<LogRecord, Data> {
  readonly index: number;
  readonly file: string;
  readonly data: Data;
  readonly pending: readonly LogRecord[];
}

export class LocalLog<LogRecord, Data> {
  readonly leader = undefined;
  private readonly pending = new Fifo<LogRecord>();
  readonly commit = noWrites();
  private file = 'log';
  /** The following fields count log records. */
  private checkpointed = 0;
  private applied = 0;

  /**
   * `term` is the number of times that the node has restarted. `checkpointEvery` returns the number of records after
   * which the log is replaced by a checkpoint, or 0 for never.
   */
  constructor(
    private readonly ctx: Pick<
      Context<ModelTypes & { messages: Synced }>,
      'self' | 'disk' | 'monotonicClock'
    >,
    readonly term: number,
    private readonly machine: StateMachine<LogRecord, Data>,
    private readonly checkpointEvery: () => number,
  ) {}

  /** The index of the last record. */
  get length(): number {
    return this.applied + this.pending.length;
  }

  recover(): void {
    const { ctx, machine } = this;
    const checkpoint = ctx.disk.read('checkpoint') as Checkpoint<LogRecord, Data> | undefined;
    if (checkpoint !== undefined) {
      machine.restore(checkpoint.data);
      this.applied = this.checkpointed = checkpoint.index;
      this.file = checkpoint.file;
    }
    for (const record of [...(checkpoint?.pending ?? []), ...ctx.disk.log(this.file)])
      machine.apply(record as LogRecord, ++this.applied);
    machine.lead();
  }

  propose(record: LogRecord): number {
    this.ctx.disk.append(this.file, record);
    noteWritten(this.ctx, record);
    this.pending.push(record);
    this.commit.writes += 1;
    return this.length;
  }

  receive(received: Message): void {
    if (received.kind !== 'synced') return;
    const message = received as Synced;
    const count = message.writes - this.commit.durableWrites;
    if (!finishSync(this.commit, message.writes)) return;
    for (let i = 0; i < count; i++) this.machine.apply(this.pending.shift()!, ++this.applied);
    const every = this.checkpointEvery();
    if (every > 0 && this.applied - this.checkpointed >= every) this.checkpoint();
  }

  flush(): void {
    startSync(this.commit, this.ctx);
  }

  private checkpoint(): void {
    const pending = Array.from({ length: this.pending.length }, () => this.pending.shift()!);
    for (const record of pending) this.pending.push(record);
    const checkpoint: Checkpoint<LogRecord, Data> = {
      index: this.applied,
      // Two files alternate. Those of earlier terms are not reused, because a crash may have undone their truncation.
      file: `log ${this.term}${this.file.endsWith('a') ? 'b' : 'a'}`,
      data: this.machine.save(),
      pending,
    };
    this.ctx.disk.write('checkpoint', checkpoint);
    this.ctx.disk.truncate(this.file, 0);
    this.checkpointed = this.applied;
    this.file = checkpoint.file;
  }
}
