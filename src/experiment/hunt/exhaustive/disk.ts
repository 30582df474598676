/** The disk of a node in an exhaustive search. Unlike that of a run, it is plain data, so that it can be compared. */

import type { DiskWrite } from '../../../sim/world/disk.js';

export interface Contents {
  readonly values: Map<string, unknown>;
  readonly logs: Map<string, unknown[]>;
}

export class PlainDisk {
  readonly durable: Contents = { values: new Map(), logs: new Map() };
  readonly unsynced: DiskWrite[] = [];
  /** What the node reads. It follows from the other two. */
  current: Contents = { values: new Map(), logs: new Map() };

  /** The value of `truncate` is the length that remains. */
  change(write: DiskWrite): void {
    apply(write, this.current);
    this.unsynced.push(write);
  }

  /** Makes this many of the oldest unsynced writes durable. */
  keep(count: number): void {
    for (const write of this.unsynced.splice(0, count)) apply(write, this.durable);
  }

  crash(kept: number): void {
    const { values, logs } = this.durable;
    this.keep(kept);
    this.unsynced.length = 0;
    this.current = {
      values: new Map(values),
      logs: new Map(logs.entries().map(([name, records]) => [name, [...records]])),
    };
  }
}

function apply({ kind, name, value }: DiskWrite, { values, logs }: Contents): void {
  if (kind === 'write') {
    values.set(name, value);
    return;
  }
  const records = logs.getOrInsert(name, []);
  if (kind === 'append') records.push(value);
  else if (kind === 'truncate') records.splice(value as number);
  else records.splice(0, value as number);
}
