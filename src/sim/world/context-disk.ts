/** Implements `ctx.disk`: the part of a node's disk that its model may use. */
import type { Disk } from '../../model/context.js';
import type { Message, NodeId } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { NodeDisk } from './disk.js';
import { deepFreeze } from './node.js';
import { signed } from './signed.js';

export class ContextDisk implements Disk<Message> {
  constructor(
    private readonly world: Pick<WorldCore, 'nodes' | 'freeze' | 'sync'>,
    private readonly id: NodeId,
  ) {}

  write(name: string, value: unknown): void {
    this.disk().write(name, this.kept(value));
  }

  read(name: string): unknown {
    return this.disk().read(name);
  }

  append(name: string, record: unknown): void {
    this.disk().append(name, this.kept(record));
  }

  truncate(name: string, length: number): void {
    this.disk().truncate(name, length);
  }

  discard(name: string, records: number): void {
    this.disk().discard(name, records);
  }

  free(name: string, records: number): void {
    this.disk().free(name, records);
  }

  get mayFree(): boolean {
    return this.disk().mayFree;
  }

  log(name: string): readonly unknown[] {
    return this.disk().log(name);
  }

  sync(done: Message, isGroupCommit = false): void {
    this.world.sync(this.id, signed(done, this.id), isGroupCommit);
  }

  private disk(): NodeDisk {
    return this.world.nodes[this.id]!.disk;
  }

  private kept(value: unknown): unknown {
    return this.world.freeze === true ? deepFreeze(value) : value;
  }
}
